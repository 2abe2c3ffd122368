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

    /// <summary>Deletes the students' stored runs, and first closes any that were reopened outside the class.</summary>
    public void DeleteStudentRuns()
    {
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

    private void Write(long id, string? value) => writer.Write(
        new Dictionary<string, string?> { [KeyPrefix + id.ToString(CultureInfo.InvariantCulture)] = value });

    private sealed record RunRecord(long Id, bool IsTeachers);
}
