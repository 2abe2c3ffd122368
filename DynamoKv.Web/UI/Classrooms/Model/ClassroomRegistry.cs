using System.Security.Cryptography;
using System.Text.Json;
using DynamoKv.Engine.Archive.Classes;
using DynamoKv.Engine.Lessons;
using DynamoKv.Web.Sessions.Hosting;
using DynamoKv.Web.Sessions.Registry;

namespace DynamoKv.Web.UI.Classrooms.Model;

/// <summary>Holds the server's classes, and ends those whose retention time has passed. Thread-safe.</summary>
public sealed class ClassroomRegistry : IDisposable
{
    private const int IdLength = 32;
    private const int MaxRememberedEndedCodes = 1_000;
    private const string StartOrderKey = "start_order";

    private static readonly TimeSpan MaintenanceInterval = TimeSpan.FromSeconds(30);

    private readonly Lock _gate = new();
    private readonly Dictionary<ClassroomCode, Classroom> _classrooms = [];
    private readonly Queue<ClassroomCode> _endedCodes = [];
    private readonly IRunRegistry _registry;
    private readonly TimeProvider _time;
    private readonly Func<ulong> _nextRandom;
    private readonly ITimer _maintenanceTimer;
    private IClassStore? _store;

    /// <param name="nextRandom">The random source for class codes, or null for a cryptographic source.</param>
    public ClassroomRegistry(ClassLimits limits, IRunRegistry registry, TimeProvider time, Func<ulong>? nextRandom = null)
    {
        (Limits, _registry, _time) = (limits, registry, time);
        _nextRandom = nextRandom ?? (() => BitConverter.ToUInt64(RandomNumberGenerator.GetBytes(sizeof(ulong))));
        _maintenanceTimer = time.CreateTimer(_ => Maintain(), null, MaintenanceInterval, MaintenanceInterval);
    }

    public ClassLimits Limits { get; }

    public int Count
    {
        get
        {
            lock (_gate)
            {
                return _classrooms.Count;
            }
        }
    }

    /// <summary>The open classes, oldest first.</summary>
    public IReadOnlyList<Classroom> All
    {
        get
        {
            lock (_gate)
            {
                return [.. _classrooms.Values.OrderBy(classroom => classroom.StartOrder)];
            }
        }
    }

    /// <summary>Generates an unguessable secret for a student or teacher.</summary>
    public static string GenerateId() => RandomNumberGenerator.GetHexString(IdLength, lowercase: true);

    /// <summary>Returns true if only its owner and the teacher may see a run that is not public.</summary>
    public bool HidesPrivateRuns(HostingMode hosting) => hosting.IdentifiesTeachers || Count > 0;

    /// <summary>Starts a class. Returns null if the server has reached its class limit.</summary>
    public Classroom? Start()
    {
        var key = GenerateId();
        ClassWriter writer;
        Classroom classroom;
        lock (_gate)
        {
            if (_classrooms.Values.Count(other => !other.IsIdle) >= Limits.MaxClasses)
            {
                return null;
            }

            var code = GenerateUnusedCode();
            writer = new ClassWriter(_store, code, ClassSecret.Hash(key), _time.GetUtcNow(), _time);
            var runs = new ClassroomRuns(_registry, Limits, writer);
            classroom = new Classroom(new ClassState(code, Limits), writer, runs, _time)
            {
                TeacherKey = key,
                StartOrder = All is [.., var newest] ? newest.StartOrder + 1 : 1,
            };
            _classrooms.Add(code, classroom);
        }

        var order = ClassRecords.Serialize(classroom.StartOrder);
        writer.Write(new Dictionary<string, string?> { [StartOrderKey] = order });
        return classroom;
    }

    public Classroom? Find(ClassroomCode code)
    {
        lock (_gate)
        {
            return _classrooms.GetValueOrDefault(code);
        }
    }

    public bool HasEnded(ClassroomCode code)
    {
        lock (_gate)
        {
            return _endedCodes.Contains(code);
        }
    }

    /// <summary>Ends a class and deletes its data. If that fails, the class continues and reports the error.</summary>
    public void End(Classroom classroom)
    {
        if (!classroom.TryEnd())
        {
            return;
        }

        lock (_gate)
        {
            if (!_classrooms.Remove(classroom.Code))
            {
                return;
            }

            _endedCodes.Enqueue(classroom.Code);
            while (_endedCodes.Count > MaxRememberedEndedCodes)
            {
                _endedCodes.Dequeue();
            }
        }
    }

    public void Dispose() => _maintenanceTimer.Dispose();

    /// <summary>Loads the stored classes, and stores new classes from now on. Call this once, at startup.</summary>
    /// <param name="onUnreadable">Receives the code of a corrupt class, which stays stored until it expires.</param>
    /// <param name="findLesson">Finds the lesson of a stored slide by its ID.</param>
    internal void Restore(
        IClassStore store, Action<string, Exception> onUnreadable, Func<string, Lesson?>? findLesson = null)
    {
        _store = store;
        foreach (var stored in store.ReadAll())
        {
            try
            {
                var classroom = Load(stored, findLesson);
                lock (_gate)
                {
                    _classrooms.Add(classroom.Code, classroom);
                }
            }
            catch (JsonException exception)
            {
                onUnreadable(stored.Code, exception);
                DeleteIfExpired(store, stored);
            }
        }

        Maintain();
    }

    private void DeleteIfExpired(IClassStore store, StoredClass corrupt)
    {
        try
        {
            if (_time.GetUtcNow() - corrupt.ChangedAt >= Limits.Retention)
            {
                store.Delete(corrupt.Code);
            }
        }
        catch (Exception exception) when (exception is StoreFullException or StoreFailedException)
        {
            // A full disk must not prevent startup. The next start reports the class and tries again.
        }
    }

    private Classroom Load(StoredClass stored, Func<string, Lesson?>? findLesson)
    {
        var startOrder = ClassRecords.ReadAll<long>(stored.Records, StartOrderKey).Values.FirstOrDefault();
        var empty = new ClassState(new ClassroomCode(stored.Code), Limits);
        var state = ClassRecords.Read(empty, stored.Records, findLesson);
        var writer = new ClassWriter(_store, state.Code, stored.TeacherKeyHash, stored.ChangedAt, _time);
        var runs = new ClassroomRuns(_registry, Limits, writer);
        runs.Stored.Restore(stored.Records);

        // The name of any other run may now belong to an unrelated user.
        bool CanResume(string? run) =>
            run is not null && (run == RunRegistry.MainName || runs.Stored.FindTeacherRun(run) is not null);
        state = state with
        {
            Cursor = CanResume(state.Cursor?.RunName) ? state.Cursor : null,
            PredictionRun = CanResume(state.PredictionRun?.RunName) ? state.PredictionRun : null,
        };
        return new Classroom(state, writer, runs, _time) { StartOrder = startOrder };
    }

    private void Maintain()
    {
        foreach (var classroom in All)
        {
            classroom.Maintain();
            if (classroom.ExpiresAt <= _time.GetUtcNow())
            {
                End(classroom);
            }
        }
    }

    private ClassroomCode GenerateUnusedCode()
    {
        while (true)
        {
            var code = ClassroomCode.FromNumber(_nextRandom());
            if (!_classrooms.ContainsKey(code) && !_endedCodes.Contains(code))
            {
                return code;
            }
        }
    }
}
