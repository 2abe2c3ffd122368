namespace DynamoKv.Web.Classrooms;

/// <summary>
/// The runs that belong to a class: those of the teacher, which stay when it is over, and those of the members who
/// explore, which are counted, bounded, and deleted with it. As long as it goes on, only the teacher acts in his;
/// others look at them, and fork them when they are released. A member's run is ended by him and by the teacher only.
/// The run on show is kept open, however long nobody lets it move. Thread-safe.
/// </summary>
/// <param name="registry">All runs of the server.</param>
/// <param name="limits">How many there may be.</param>
public sealed partial class ClassroomRuns(IRunRegistry registry, ClassLimits limits)
{
    private const string Teacher = "";
    private const string OnlyOwner = "This run belongs to a student in a class. Only that student or the teacher can close it.";
    private const string OnlyTeacher = "This run belongs to a class. Only the teacher can change it.";

    private readonly Lock _gate = new();
    private readonly Dictionary<string, List<IClusterSession>> _open = new(StringComparer.Ordinal);
    private readonly List<IClusterSession> _left = [];
    private readonly List<string> _reserved = [];
    private readonly Dictionary<IClusterSession, IDisposable> _holds = [];
    private (string Run, IDisposable Hold)? _shown;
    private volatile bool _isReleased;
    private bool _isOver;

    /// <summary>Whether members may explore: others may then fork what is the teacher's.</summary>
    internal bool IsReleased
    {
        get => _isReleased;
        set => _isReleased = value;
    }

    /// <summary>How many runs those who explore have open together.</summary>
    public int Explored
    {
        get
        {
            lock (_gate)
            {
                return CountExplored();
            }
        }
    }

    /// <summary>The runs that a member has open, oldest first.</summary>
    public IReadOnlyList<IClusterSession> Of(string member)
    {
        lock (_gate)
        {
            return [.. OpenOf(member)];
        }
    }

    /// <summary>A run of the teacher's, to act in; null: it is none of his, or not open.</summary>
    public IClusterSession? TaughtRun(string run)
    {
        lock (_gate)
        {
            return OpenOf(Teacher).Find(session => session.Name == run);
        }
    }

    /// <summary>The member whose run this is; null: it is nobody's.</summary>
    public string? OwnerOf(string run)
    {
        lock (_gate)
        {
            return _open.FirstOrDefault(pair => pair.Key != Teacher && pair.Value.Any(session => session.Name == run)).Key;
        }
    }

    /// <summary>
    /// The teacher begins with something new: the runs that he had are closed, once there is the new one.
    /// </summary>
    /// <exception cref="RunLimitException">When the server holds its most runs already.</exception>
    public IClusterSession Teach(Func<IClusterSession> open)
    {
        ArgumentNullException.ThrowIfNull(open);
        var session = PermittedRun.Beneath(open());
        IReadOnlyList<IClusterSession> before;
        lock (_gate)
        {
            before = [.. OpenOf(Teacher)];
            _open[Teacher] = [session];
            HoldFor(Teacher, session);
        }

        Close(before);
        return session;
    }

    /// <summary>Room for a run more of the teacher's.</summary>
    /// <exception cref="RunLimitException">When he has the most runs already; says what to do.</exception>
    public RunRoom RoomForTeacher() => Reserve(Teacher, ClassLimits.MaxRunsOfTeacher);

    /// <summary>Room for a run more of a member who explores.</summary>
    /// <exception cref="RunLimitException">When he, or all who explore, have the most runs already; says what to do.</exception>
    public RunRoom RoomFor(string member) => Reserve(member, ClassLimits.MaxRunsOfMember);

    /// <summary>
    /// A run of a member's own that shares the past up to where the teacher stands. The runs that he had are closed.
    /// </summary>
    /// <exception cref="RunLimitException">When all who explore, or the server, have the most runs already; says what to do.</exception>
    public async Task<(IClusterSession? Run, ClassRefusal Refusal)> ExploreAsync(ClassState room, string member)
    {
        ArgumentNullException.ThrowIfNull(room);
        if (room.IsOver || room.MemberOf(member) is null || !room.IsReleased)
        {
            return (null, room.IsOver ? ClassRefusal.Over : room.IsReleased ? ClassRefusal.NoMember : ClassRefusal.NotReleased);
        }

        if (room.Cursor is not { } cursor || (TaughtRun(cursor.Run) ?? registry.Find(cursor.Run)) is not { Controls: not null } shown)
        {
            return (null, ClassRefusal.NothingShown);
        }

        CloseAllOf(member);
        using var place = RoomFor(member);
        return (place.Take(await shown.ForkAsync(cursor.Event)), ClassRefusal.None);
    }

    /// <summary>Keeps the run on show open, and lets go of the one before it.</summary>
    internal void KeepShown(string run)
    {
        lock (_gate)
        {
            if (_isOver || _shown?.Run == run || registry.Find(run) is not { } session)
            {
                return;
            }

            _shown?.Hold.Dispose();
            _shown = (run, session.KeepOpen());
        }
    }

    private void Take(string owner, IClusterSession? opened)
    {
        var session = opened is null ? null : PermittedRun.Beneath(opened);
        lock (_gate)
        {
            _reserved.Remove(owner);
            if (session is null)
            {
                return;
            }

            OpenOf(owner).Add(session);
            if (!_isOver)
            {
                HoldFor(owner, session);
                return;
            }
        }

        Close([session]); // the class ended while the run was opened
    }

    private RunRoom Reserve(string owner, int most)
    {
        lock (_gate)
        {
            if (OpenOf(owner).Count + _reserved.Count(other => other == owner) >= most)
            {
                var runs = string.Join(", ", OpenOf(owner).Select(session => session.Name));
                throw new RunLimitException(owner == Teacher
                    ? $"You have reached the limit of {most} runs in this class ({runs}). Continue one of them, or select a topic on the class page to start over."
                    : $"You have reached the limit of {most} runs in this class ({runs}). Continue one of them, or go back to the class and start exploring again.");
            }

            if (owner != Teacher && CountExplored() + _reserved.Count(other => other != Teacher) >= limits.MaxRuns)
            {
                throw new RunLimitException($"This class has reached its limit of {limits.MaxRuns} student runs. Follow the teacher, or work with another student.");
            }

            _reserved.Add(owner);
        }

        return new RunRoom(run => Take(owner, run));
    }

    /// <summary>
    /// Under the lock: others only look at a run of the teacher's from now on, and do not end a member's. What was open
    /// already, and somebody's own, stays so.
    /// </summary>
    private void HoldFor(string owner, IClusterSession session)
    {
        if (session is not ReservedRun && !_holds.ContainsKey(session))
        {
            _holds.Add(session, owner == Teacher ? registry.Hold(session, Terms) : registry.Protect(session, OnlyOwner));
        }
    }

    private SessionLimits Terms()
    {
        var why = OnlyTeacher + (_isReleased ? " Fork the run to explore on your own." : " You can fork the run once the teacher lets students explore.");
        return new SessionLimits(why, why, _isReleased ? null : why, why);
    }

    private bool IsOpen(IClusterSession session) =>
        registry.Find(session.Name) is { } found && (found == session || (found as ReservedRun)?.Run == session);

    private int CountExplored() => _open.Keys.Where(owner => owner != Teacher).ToArray().Sum(owner => OpenOf(owner).Count);

    /// <summary>
    /// The runs of somebody that are still open; of those that were closed meanwhile is remembered that there is
    /// something to delete.
    /// </summary>
    private List<IClusterSession> OpenOf(string owner)
    {
        if (!_open.TryGetValue(owner, out var sessions))
        {
            _open.Add(owner, sessions = []);
        }

        foreach (var closed in sessions.Where(session => !IsOpen(session)).ToArray())
        {
            sessions.Remove(closed);
            _holds.Remove(closed);
            if (owner != Teacher)
            {
                _left.Add(closed);
            }
        }

        return sessions;
    }
}
