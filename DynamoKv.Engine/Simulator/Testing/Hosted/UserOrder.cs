namespace DynamoKv.Engine.Testing.Hosted;

/// <summary>Decides which user's request is next, from the case's order, plan or seed, and records it.</summary>
/// <remarks>
/// The seed ranks the users, and the best-ranked user that is not quiet goes next. This gives the same order as waiting
/// for every user before choosing, but it never waits for a user that would lose anyway. All times are real.
/// </remarks>
internal sealed class UserOrder(WorldCase worldCase)
{
    /// <summary>How long after its last response a user without pauses is expected to send another request.</summary>
    public static readonly TimeSpan QuietTime = TimeSpan.FromMilliseconds(20);

    /// <summary>How long a test waits, in total, for the users without pauses that have not started.</summary>
    public static readonly TimeSpan StartTime = TimeSpan.FromMilliseconds(150);

    /// <summary>How long a plan waits for a user without pauses. An earlier run has shown that it sends more.</summary>
    public static readonly TimeSpan PlanTime = TimeSpan.FromMilliseconds(250);

    /// <summary>The longest wait for a user that pauses, except in a replay.</summary>
    public static readonly TimeSpan MaxWait = TimeSpan.FromSeconds(1);

    /// <summary>How long a replay waits for its next user. It is half of the .NET client's timeout.</summary>
    public static readonly TimeSpan ReplayTime = TimeSpan.FromSeconds(5);

    // The chance that a turn ends the delay of other users' responses. Some races need several turns to overtake one.
    private const double DelayEndChance = 0.3;

    private readonly UserRanking _ranking = new(worldCase.Plan?.Seed ?? worldCase.File.Seed);
    private readonly HashSet<string> _named = [.. worldCase.Users.Concat(worldCase.Order).Where(IsNamed)];
    private readonly Dictionary<string, TimeSpan> _lastActive = [];
    private readonly HashSet<string> _followed = [];
    private readonly HashSet<string> _delayed = [];
    private readonly List<string> _recorded = [];
    private readonly OrderGapRecorder _gaps = new();
    private UserStepRecorder _steps = new();
    private ImmutableArray<string>? _usersUntilSettling;
    private bool _isInSetup = worldCase.HasSetup;
    private bool _hasLeftPlan;
    private TimeSpan? _startOfWait, _turnDeadline;
    private string? _divergence;
    private int _position, _rankedTurns;

    public bool HasSeveralUsers => _named.Count > 1;

    private bool IsReplaying => !worldCase.Order.IsEmpty && !worldCase.IsOrderTentative && _divergence is null;

    private bool IsOrdering => !_isInSetup && _usersUntilSettling is null;

    private bool StartsByName => worldCase.StartsByName && worldCase.Order.IsEmpty && IsOrdering;

    private bool IsGathering => StartsByName && _steps is { HasArrivals: true, Count: 0 };

    private OrderPlan? Plan => IsOrdering ? worldCase.Plan : null;

    private ImmutableArray<string> StartedUsers => [.. _lastActive.Keys.Where(IsNamed).Order(StringComparer.Ordinal)];

    /// <summary>Notes that a request of the user has arrived.</summary>
    /// <param name="isParallel">True if the user still waits for another response.</param>
    public void RecordArrival(string user, string request, TimeSpan now, bool isParallel)
    {
        _gaps.RecordRequest(user, request);
        if (IsNamed(user))
        {
            _named.Add(user);
            if (IsOrdering)
            {
                // Unnamed requests that prepare the data must not use up the wait for the named users.
                _startOfWait = _steps.HasArrivals ? _startOfWait : null;
                _steps.RecordArrival(user, request, now, _lastActive.GetValueOrDefault(user, now), isParallel);
            }
        }

        _lastActive[user] = now;
    }

    /// <summary>Notes that a request of the user has made progress or ended.</summary>
    public void RecordActivity(string user, TimeSpan now) => _lastActive[user] = now;

    /// <summary>Notes a request that is not tried at every position among the others.</summary>
    public void RecordGap(OrderGap gap) => _gaps.RecordRequest(gap.User, gap.Request, gap.Kind);

    /// <summary>Lets the other users overtake the user's next turn, unless the case has an order.</summary>
    public void Delay(string user) => _delayed.Add(user);

    /// <summary>Starts to order the users. A user that took part in the setup has yet to start.</summary>
    public void StartFaults()
    {
        _lastActive.Clear();
        _followed.Clear();
        _gaps.StartFaults();
        _steps = new();
        (_isInSetup, _usersUntilSettling, _startOfWait, _rankedTurns) = (false, null, null, 0);
    }

    /// <summary>Lets the requests pass in the order of their arrival, unless the case has an order.</summary>
    public void EndFaults()
    {
        _usersUntilSettling ??= StartedUsers;
        _gaps.EndFaults();
    }

    /// <summary>Returns and records the next user, or returns no user and the time until which to wait.</summary>
    /// <param name="waiting">The users of the held requests, in the order of arrival. It is not empty.</param>
    public (string? User, TimeSpan Until) TakeNext(List<string> waiting, TimeSpan now)
    {
        // These waits concern only named users, so they do not hold an unnamed request.
        var unnamed = Plan is null && !IsGathering ? -1 : waiting.IndexOf(TestCluster.UnnamedUser);
        var next = unnamed == 0
            ? default
            : FollowOrder(waiting, now) ?? FollowPlan(waiting, now) ?? FollowRanks(waiting, now);
        if ((next.User ?? (unnamed < 0 ? null : TestCluster.UnnamedUser)) is not { } user)
        {
            return next;
        }

        RecordTurn(user);
        return (user, default);
    }

    /// <summary>Adds the users and their order to the result of a run that has ended.</summary>
    public WorldRunResult AddTo(WorldRunResult result) => _gaps.AddTo(_steps.AddTo(result)) with
    {
        Users = _usersUntilSettling ?? StartedUsers,
        Order = HasSeveralUsers ? [.. _recorded] : [],
        Divergence = IsReplaying && _position < worldCase.Order.Length
            ? DescribeDivergence($"the next request belongs to '{worldCase.Order[_position]}', but the test ended")
            : _divergence,
    };

    private static bool IsNamed(string user) => user != TestCluster.UnnamedUser;

    // Returns null after the end of the case's order.
    private (string? User, TimeSpan Until)? FollowOrder(List<string> waiting, TimeSpan now)
    {
        for (; _position < worldCase.Order.Length; _position++)
        {
            var user = worldCase.Order[_position];
            if (waiting.Contains(user))
            {
                if (GetHandlingEnd(user, waiting) is var end && now < end)
                {
                    return (null, end);
                }

                _position++;
                return (user, TimeSpan.Zero);
            }

            var until = IsReplaying ? _turnDeadline ??= now + ReplayTime : GetDeadline(user, now);
            if (now < until)
            {
                return (null, until);
            }

            Diverge($"the next request belongs to '{user}', but only '{waiting[0]}' sent one");
        }

        Diverge($"the order ends there, but '{waiting[0]}' sent another request");
        return null;
    }

    // Without this wait, a user that handles its response slowly could make a delayed response seem unnecessary.
    private TimeSpan GetHandlingEnd(string next, List<string> waiting) =>
        worldCase.IsOrderTentative && IsOrdering && _recorded is [.., var previous] && previous != next
        && IsNamed(previous) && !waiting.Contains(previous) && _lastActive.TryGetValue(previous, out var last)
            ? last + QuietTime
            : TimeSpan.Zero;

    // Returns null after the end of the plan's prefix, or once the program has left it.
    private (string? User, TimeSpan Until)? FollowPlan(List<string> waiting, TimeSpan now)
    {
        if (_hasLeftPlan || Plan?.Prefix.ElementAtOrDefault(_steps.Count) is not { } user)
        {
            return null;
        }

        if (waiting.Contains(user))
        {
            return (user, TimeSpan.Zero);
        }

        var until = _turnDeadline ??= now + GetWait(user, PlanTime);
        if (now < until)
        {
            return (null, until);
        }

        _hasLeftPlan = true;
        _steps.RecordOverdue(user);
        return null;
    }

    private (string? User, TimeSpan Until) FollowRanks(List<string> waiting, TimeSpan now)
    {
        if (IsGathering && (_startOfWait ??= now) + StartTime is var start && now < start)
        {
            return (null, start);
        }

        foreach (var user in Rank())
        {
            if (waiting.Contains(user))
            {
                return (user, default);
            }

            if (GetDeadline(user, now) is var until && now < until)
            {
                return (null, until);
            }

            _steps.RecordOverdue(user);
        }

        var fresh = waiting.Where(user => StartsByName && IsNamed(user) && _steps.CountSteps(user) == 0);
        return (fresh.Min(StringComparer.Ordinal) ?? waiting[0], default);
    }

    private void RecordTurn(string user)
    {
        if (_recorded is [.., var previous] && previous != user && _lastActive.ContainsKey(previous))
        {
            _followed.Add(previous);
        }

        _recorded.Add(user);
        if (IsOrdering && IsNamed(user))
        {
            _steps.RecordStep(user);
            _gaps.RecordStep();
        }

        _delayed.RemoveWhere(one => one == user || _ranking.Draw($"delay {one}", _rankedTurns) < DelayEndChance);
        if (Plan is null || IsNamed(user))
        {
            _turnDeadline = null;
            _rankedTurns += HasSeveralUsers ? 1 : 0;
        }
    }

    private IEnumerable<string> Rank()
    {
        var users = _lastActive.Keys.Union(worldCase.Users).Where(user => Plan is null || IsNamed(user));
        return !IsOrdering || users.Count(IsNamed) < 2 ? []
            : worldCase.AvoidsRaces || !worldCase.Order.IsEmpty ? _recorded.TakeLast(1)
            : users.OrderBy(_delayed.Contains).ThenBy(user => _ranking.GetRank(user, _rankedTurns));
    }

    private TimeSpan GetDeadline(string user, TimeSpan now) =>
        !_hasLeftPlan && Plan is { } plan && plan.Finished.Contains(user) ? now
        : _lastActive.TryGetValue(user, out var last) ? last + GetQuietTime(user)
        : worldCase.Users.Contains(user) && _usersUntilSettling is null
            ? (_startOfWait ??= now) + GetWait(user, StartTime)
        : now;

    // Each user gets the long wait only once, because users that wait for each other would need it at every request.
    private TimeSpan GetQuietTime(string user) =>
        worldCase.WaitsForSlowUsers && !_followed.Contains(user) ? MaxWait : GetWait(user, QuietTime);

    // A pause counts twice, because its length varies with the load of the machine.
    private TimeSpan GetWait(string user, TimeSpan withoutPauses)
    {
        var usual = worldCase.Pauses.GetValueOrDefault(user);
        var next = worldCase.StepPauses.GetValueOrDefault((user, _steps.CountSteps(user)));
        var wait = withoutPauses + ((next > usual ? next : usual) * 2);
        return wait < MaxWait ? wait : MaxWait;
    }

    private void Diverge(string reason)
    {
        if (IsReplaying)
        {
            _divergence = DescribeDivergence(reason);
        }
    }

    private string DescribeDivergence(string reason) => "The program left the recorded order of its users "
        + FormattableString.Invariant($"after {_position} of {worldCase.Order.Length} requests: {reason}.");
}
