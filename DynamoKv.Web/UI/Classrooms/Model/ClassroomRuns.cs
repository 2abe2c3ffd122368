using DynamoKv.Web.Sessions.Access;
using DynamoKv.Web.Sessions.Registry;

namespace DynamoKv.Web.UI.Classrooms.Model;

/// <summary>
/// Tracks a classroom's runs and controls access to them. Only the teacher can change the teacher's runs, which remain
/// after the class ends. Student runs are limited in number, can be closed only by their owner or the teacher, and are
/// deleted with the class. The presented run stays open until the class is idle. Thread-safe.
/// </summary>
public sealed partial class ClassroomRuns
{
    private const string TeacherOwnerId = "";
    private const string OwnerOnlyMessage = "This run belongs to a student in a class. Only that student or the teacher can close it.";
    private const string TeacherOnlyMessage = "This run belongs to a class. Only the teacher can change it.";

    private readonly Lock _gate = new();
    private readonly Lock _reopenGate = new(); // Keeps two tabs from replaying the same run.
    private readonly IRunRegistry _registry;
    private readonly ClassLimits _limits;
    private readonly Dictionary<string, List<IClusterSession>> _openRunsByOwner = new(StringComparer.Ordinal);
    private readonly List<string> _slotReservations = [];
    private readonly Dictionary<IClusterSession, IDisposable> _accessRestrictions = [];
    private (string Run, IDisposable Hold)? _presentedRun;
    private volatile bool _isExplorationAllowed;
    private bool _hasEnded;

    internal ClassroomRuns(IRunRegistry registry, ClassLimits limits, ClassWriter writer)
    {
        (_registry, _limits) = (registry, limits);
        Stored = new StoredClassRuns(registry, writer, ReserveReopenedRun);
    }

    internal StoredClassRuns Stored { get; }

    /// <summary>True while students may explore, which allows them to fork the teacher's runs.</summary>
    internal bool IsExplorationAllowed
    {
        get => _isExplorationAllowed;
        set => _isExplorationAllowed = value;
    }

    /// <summary>The teacher's open runs, oldest first.</summary>
    internal IReadOnlyList<IClusterSession> TeacherRuns => GetStudentRuns(TeacherOwnerId);

    public int StudentRunCount
    {
        get
        {
            lock (_gate)
            {
                return CountStudentRuns();
            }
        }
    }

    /// <summary>Returns a student's open runs, oldest first.</summary>
    public IReadOnlyList<IClusterSession> GetStudentRuns(string member)
    {
        lock (_gate)
        {
            return [.. GetOpenRuns(member)];
        }
    }

    /// <summary>Returns the teacher's named run with write access, or null if it is not open.</summary>
    public IClusterSession? FindTeacherRun(string run)
    {
        lock (_gate)
        {
            return GetOpenRuns(TeacherOwnerId).Find(session => session.Name == run);
        }
    }

    /// <summary>Returns the ID of the student who owns a run, or null if no student owns it.</summary>
    public string? FindOwner(string run)
    {
        lock (_gate)
        {
            return _openRunsByOwner.FirstOrDefault(pair => pair.Key != TeacherOwnerId && pair.Value.Any(session => session.Name == run)).Key;
        }
    }

    /// <summary>Opens a new run for the teacher, then closes the teacher's previous runs.</summary>
    /// <exception cref="RunLimitException">The server has reached its run limit.</exception>
    public IClusterSession StartTeacherRun(Func<IClusterSession> open)
    {
        var session = AuthorizedRun.Unwrap(open());
        IReadOnlyList<IClusterSession> before;
        lock (_gate)
        {
            before = [.. GetOpenRuns(TeacherOwnerId)];
            _openRunsByOwner[TeacherOwnerId] = [session];
            RestrictAccess(TeacherOwnerId, session);
        }

        Close(before);
        Stored.ReleaseTeacherRuns(_ => true);
        Stored.Add(session, isTeachers: true);
        return session;
    }

    /// <exception cref="RunLimitException">The teacher has reached the run limit.</exception>
    public RunSlotLease ReserveTeacherSlot() => ReserveSlot(TeacherOwnerId, ClassLimits.MaxTeacherRuns);

    /// <exception cref="RunLimitException">The student or the class has reached its run limit.</exception>
    public RunSlotLease ReserveStudentSlot(string member) => ReserveSlot(member, ClassLimits.MaxRunsPerStudent);

    /// <summary>Closes a student's previous runs and forks the presented run at the teacher's position.</summary>
    /// <exception cref="RunLimitException">The class or the server has reached its run limit.</exception>
    public async Task<(IClusterSession? Run, ClassroomError Refusal)> ForkForStudentAsync(ClassState state, string member)
    {
        if (state.HasEnded || state.FindMember(member) is null || !state.IsExplorationAllowed)
        {
            return (null, state.HasEnded ? ClassroomError.ClassEnded : state.IsExplorationAllowed ? ClassroomError.NotAMember : ClassroomError.ExplorationNotAllowed);
        }

        if (state.Cursor is not { } cursor || (FindTeacherRun(cursor.RunName) ?? _registry.Find(cursor.RunName)) is not { Controls: not null } shown)
        {
            return (null, ClassroomError.NoPresentation);
        }

        CloseStudentRuns(member);
        using var slot = ReserveStudentSlot(member);
        return (slot.Assign(await shown.ForkAsync(cursor.EventNumber)), ClassroomError.None);
    }

    /// <summary>Opens the presented run from the archive if it was closed by a restart or a long break.</summary>
    /// <exception cref="RunLimitException">The server has reached its run limit.</exception>
    public void ReopenPresentedRun(string run)
    {
        lock (_reopenGate)
        {
            if (_registry.Find(run) is null && Stored.FindTeacherRun(run) is { } id)
            {
                _registry.Open(id);
            }
        }

        KeepPresentedRunOpen(run);
    }

    /// <summary>Lets the presented run close like any other run without viewers.</summary>
    internal void ReleasePresentedRun()
    {
        lock (_gate)
        {
            _presentedRun?.Hold.Dispose();
            _presentedRun = null;
        }
    }

    internal void KeepPresentedRunOpen(string run)
    {
        lock (_gate)
        {
            if (_hasEnded || _presentedRun?.Run == run || _registry.Find(run) is not { } session)
            {
                return;
            }

            _presentedRun?.Hold.Dispose();
            _presentedRun = (run, session.KeepOpen());
        }
    }

    private void CompleteReservation(string owner, IClusterSession? opened)
    {
        var session = opened is null ? null : AuthorizedRun.Unwrap(opened);
        bool hasEnded;
        lock (_gate)
        {
            _slotReservations.Remove(owner);
            if (session is null)
            {
                return;
            }

            hasEnded = _hasEnded;
            GetOpenRuns(owner).Add(session);
            if (!hasEnded)
            {
                RestrictAccess(owner, session);
            }
        }

        if (hasEnded)
        {
            Close([session]); // The class ended while the run was being opened.
            if (owner != TeacherOwnerId && session.ArchiveStatus.ArchiveId is { } id)
            {
                _registry.DeleteStored(id);
            }
        }
        else if (session is not ReservedRun)
        {
            Stored.Add(session, owner == TeacherOwnerId);
        }
    }

    private void ReserveReopenedRun(IClusterSession session)
    {
        lock (_gate)
        {
            if (!_hasEnded)
            {
                GetOpenRuns(TeacherOwnerId).Add(session);
                RestrictAccess(TeacherOwnerId, session);
            }
        }
    }

    private RunSlotLease ReserveSlot(string owner, int limit)
    {
        lock (_gate)
        {
            if (GetOpenRuns(owner).Count + _slotReservations.Count(other => other == owner) >= limit)
            {
                var runs = string.Join(", ", GetOpenRuns(owner).Select(session => session.Name));
                throw new RunLimitException(owner == TeacherOwnerId
                    ? $"You have reached the limit of {limit} runs in this class ({runs}). Continue one of them, or select a topic on the class page to start over."
                    : $"You have reached the limit of {limit} runs in this class ({runs}). Continue one of them, or go back to the class and start exploring again.");
            }

            if (owner != TeacherOwnerId && CountStudentRuns() + _slotReservations.Count(other => other != TeacherOwnerId) >= _limits.MaxStudentRuns)
            {
                throw new RunLimitException($"This class has reached its limit of {_limits.MaxStudentRuns} student runs. Follow the teacher, or work with another student.");
            }

            _slotReservations.Add(owner);
        }

        return new RunSlotLease(run => CompleteReservation(owner, run));
    }

    /// <summary>
    /// Makes a teacher's run read-only for others, or protects a student's run from being closed. A run that is already
    /// reserved keeps its owner. The caller must hold the lock.
    /// </summary>
    private void RestrictAccess(string owner, IClusterSession session)
    {
        if (session is not ReservedRun && !_accessRestrictions.ContainsKey(session))
        {
            _accessRestrictions.Add(session, owner == TeacherOwnerId ? _registry.Reserve(session, GetViewerLimits) : _registry.Protect(session, OwnerOnlyMessage));
        }
    }

    private SessionRestrictions GetViewerLimits()
    {
        var reason = TeacherOnlyMessage + (_isExplorationAllowed ? " Fork the run to explore on your own." : " You can fork the run once the teacher lets students explore.");
        return new SessionRestrictions(reason, reason, _isExplorationAllowed ? null : reason, reason);
    }

    private bool IsOpen(IClusterSession session) =>
        _registry.Find(session.Name) is { } found && (found == session || (found as ReservedRun)?.Inner == session);

    private int CountStudentRuns() => _openRunsByOwner.Keys.Where(owner => owner != TeacherOwnerId).ToArray().Sum(owner => GetOpenRuns(owner).Count);

    /// <summary>Returns an owner's open runs, and forgets those that have closed.</summary>
    private List<IClusterSession> GetOpenRuns(string owner)
    {
        if (!_openRunsByOwner.TryGetValue(owner, out var sessions))
        {
            _openRunsByOwner.Add(owner, sessions = []);
        }

        foreach (var closed in sessions.Where(session => !IsOpen(session)).ToArray())
        {
            sessions.Remove(closed);
            _accessRestrictions.Remove(closed);
        }

        return sessions;
    }
}
