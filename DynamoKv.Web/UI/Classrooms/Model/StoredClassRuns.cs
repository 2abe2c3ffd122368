using System.Runtime.CompilerServices;
using System.Text.Json;
using DynamoKv.Web.Sessions.Registry;
using DynamoKv.Web.Sessions.Simulation;

namespace DynamoKv.Web.UI.Classrooms.Model;

/// <summary>
/// Remembers which stored runs belong to a class, even after the runs close or the server restarts. Runs are identified
/// by archive ID, because a restart can reuse the name of a deleted run. Thread-safe.
/// </summary>
/// <param name="onTeacherRunOpened">Called when one of the teacher's runs is opened from the archive.</param>
internal sealed class StoredClassRuns(
    IRunRegistry registry, ClassWriter writer, Action<IClusterSession> onTeacherRunOpened)
{
    private const string KeyPrefix = "run/";
    private const string PinnedMessage = "This run belongs to a class. It can be deleted after the class ends.";

    private readonly Lock _gate = new();
    private readonly Dictionary<long, IDisposable> _teacherPins = [];
    private readonly HashSet<long> _studentIds = [];

    // A run has no archive ID if it is a recording or the disk was full, and gets a new one if its copy is deleted.
    private readonly ConditionalWeakTable<IClusterSession, object?> _studentSessions = [];

    /// <exception cref="JsonException">A record is corrupt.</exception>
    public void Restore(IReadOnlyDictionary<string, string> records)
    {
        foreach (var run in ClassRecords.ReadAll<RunRecord>(records, KeyPrefix).Values)
        {
            Track(run);
        }
    }

    public void Add(IClusterSession session, bool isTeachers)
    {
        if (!isTeachers)
        {
            _studentSessions.AddOrUpdate(session, null);
        }

        (session as SimulationSession)?.EnsureArchived();
        if (session.ArchiveStatus.ArchiveId is { } id && new RunRecord(id, isTeachers) is var run && Track(run))
        {
            Write(id, ClassRecords.Serialize(run));
        }
    }

    /// <summary>Returns the archive ID of the teacher's run with the given name, or null if there is none.</summary>
    public long? FindTeacherRun(string name)
    {
        var id = registry.StoredRuns?.Find(name)?.Id;
        lock (_gate)
        {
            return id is not null && _teacherPins.ContainsKey(id.Value) ? id : null;
        }
    }

    /// <summary>Turns the matching teacher's runs into ordinary stored runs.</summary>
    public void ReleaseTeacherRuns(Func<long, bool> matches)
    {
        lock (_gate)
        {
            foreach (var (id, pin) in _teacherPins.Where(pair => matches(pair.Key)).ToArray())
            {
                _teacherPins.Remove(id);
                pin.Dispose();
                Write(id, null);
            }
        }
    }

    /// <summary>Keeps the runs of a browser that counted as a student until it entered the teacher password.</summary>
    public void ReleaseStudentRuns(Func<RunPrivacy, bool> matches)
    {
        foreach (var session in registry.All.Where(session => matches(session.Privacy)))
        {
            _studentSessions.Remove(session);
        }

        foreach (var run in registry.StoredRuns?.All.Where(run => matches(RunPrivacy.Of(run))) ?? [])
        {
            lock (_gate)
            {
                if (_studentIds.Remove(run.Id))
                {
                    Write(run.Id, null);
                }
            }
        }
    }

    /// <summary>Deletes the students' stored runs, and first closes any that are open or were reopened.</summary>
    public void DeleteStudentRuns()
    {
        foreach (var session in registry.All.Where(session => _studentSessions.TryGetValue(session, out _)))
        {
            (session as IDisposable)?.Dispose();
            Add(session, isTeachers: false);
        }

        long[] ids;
        lock (_gate)
        {
            ids = [.. _studentIds];
        }

        foreach (var session in registry.All.Where(session => ids.Contains(session.ArchiveStatus.ArchiveId ?? 0)))
        {
            (session as IDisposable)?.Dispose();
        }

        foreach (var id in ids)
        {
            registry.StoredRuns?.Delete(id);
            lock (_gate)
            {
                _studentIds.Remove(id);
            }
        }
    }

    /// <summary>Returns false if the run is already tracked.</summary>
    private bool Track(RunRecord run)
    {
        lock (_gate)
        {
            return !run.IsTeachers ? _studentIds.Add(run.Id) : !_teacherPins.ContainsKey(run.Id)
                && _teacherPins.TryAdd(run.Id, registry.PinStored(run.Id, PinnedMessage, onTeacherRunOpened));
        }
    }

    // A former student who opens a page must not keep a forgotten class from expiring.
    private void Write(long id, string? value) => writer.Write(
        new Dictionary<string, string?> { [KeyPrefix + id.ToString(CultureInfo.InvariantCulture)] = value },
        isActivity: false);

    private sealed record RunRecord(long Id, bool IsTeachers);
}
