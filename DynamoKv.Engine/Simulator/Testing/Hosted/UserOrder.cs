namespace DynamoKv.Engine.Testing.Hosted;

/// <summary>Decides which user's request is next, from the case's order or its seed, and records the result.</summary>
/// <remarks>
/// The seed ranks the users, and the best-ranked user that is not quiet goes next. This gives the same order as waiting
/// for every user before choosing, but it never waits for a user that would lose anyway. All times are real.
/// </remarks>
internal sealed class UserOrder(WorldCase worldCase)
{
    /// <summary>How long after its last response a user is expected to send another request.</summary>
    public static readonly TimeSpan QuietTime = TimeSpan.FromMilliseconds(20);

    /// <summary>The quiet time for <see cref="WorldCase.WaitsForSlowUsers"/>.</summary>
    public static readonly TimeSpan SlowQuietTime = TimeSpan.FromSeconds(1);

    /// <summary>How long a test waits, in total, for the users that have not started.</summary>
    public static readonly TimeSpan StartTime = TimeSpan.FromMilliseconds(150);

    /// <summary>How long a replay waits for its next user. It is half of the .NET client's timeout.</summary>
    public static readonly TimeSpan ReplayTime = TimeSpan.FromSeconds(5);

    // Some races need users to alternate, and others need one user to send many requests in a row.
    private static readonly double[] RerankChances = [1, 0.5, 0.15];

    private readonly DeterministicRandom _random = new(worldCase.File.Seed);
    private readonly HashSet<string> _named = [.. worldCase.Users.Concat(worldCase.Order).Where(IsNamed)];
    private readonly Dictionary<string, TimeSpan> _lastActive = [];
    private readonly HashSet<string> _followed = [];
    private readonly List<string> _recorded = [];
    private ImmutableArray<string>? _usersUntilSettling;
    private bool _isInSetup = worldCase.HasSetup;
    private TimeSpan? _startDeadline, _replayDeadline;
    private string? _divergence;
    private int _position, _steps, _ranking;

    public bool HasSeveralUsers => _named.Count > 1;

    private bool IsReplaying => !worldCase.Order.IsEmpty && !worldCase.IsOrderTentative && _divergence is null;

    private ImmutableArray<string> StartedUsers => [.. _lastActive.Keys.Where(IsNamed).Order(StringComparer.Ordinal)];

    /// <summary>Notes that a request of the user has arrived or ended.</summary>
    public void RecordActivity(string user, TimeSpan now)
    {
        _lastActive[user] = now;
        if (IsNamed(user))
        {
            _named.Add(user);
        }
    }

    /// <summary>Lets the seed decide from now on. A user that took part in the setup has yet to start.</summary>
    public void StartFaults()
    {
        _lastActive.Clear();
        _followed.Clear();
        (_isInSetup, _usersUntilSettling, _startDeadline, _steps, _ranking) = (false, null, null, 0, 0);
    }

    /// <summary>Lets the requests pass in the order of their arrival, unless the case has an order.</summary>
    public void EndFaults() => _usersUntilSettling ??= StartedUsers;

    /// <summary>Returns and records the next user, or returns no user and the time until which to wait.</summary>
    /// <param name="waiting">The users of the held requests, in the order of arrival. It is not empty.</param>
    public (string? User, TimeSpan Until) TakeNext(List<string> waiting, TimeSpan now)
    {
        for (; _position < worldCase.Order.Length; _position++)
        {
            var user = worldCase.Order[_position];
            if (waiting.Contains(user))
            {
                _position++;
                return Take(user);
            }

            var until = IsReplaying ? _replayDeadline ??= now + ReplayTime : GetDeadline(user, now);
            if (now < until)
            {
                return (null, until);
            }

            Diverge($"the next request belongs to '{user}', but only '{waiting[0]}' sent one");
        }

        Diverge($"the order ends there, but '{waiting[0]}' sent another request");
        foreach (var user in Rank())
        {
            if (waiting.Contains(user))
            {
                return Take(user);
            }

            if (GetDeadline(user, now) is var until && now < until)
            {
                return (null, until);
            }
        }

        return Take(waiting[0]);
    }

    /// <summary>Adds the users and their order to the result of a run that has ended.</summary>
    public WorldRunResult AddTo(WorldRunResult result) => result with
    {
        Users = _usersUntilSettling ?? StartedUsers,
        Order = HasSeveralUsers ? [.. _recorded] : [],
        Divergence = IsReplaying && _position < worldCase.Order.Length
            ? DescribeDivergence($"the next request belongs to '{worldCase.Order[_position]}', but the test ended")
            : _divergence,
    };

    private static bool IsNamed(string user) => user != TestCluster.UnnamedUser;

    private (string?, TimeSpan) Take(string user)
    {
        if (_recorded is [.., var previous] && previous != user && _lastActive.ContainsKey(previous))
        {
            _followed.Add(previous);
        }

        _recorded.Add(user);
        _replayDeadline = null;
        if (HasSeveralUsers)
        {
            var chance = RerankChances[_random.Stream("reranking").NextInt32(RerankChances.Length)];
            _ranking += _random.Stream(FormattableString.Invariant($"step {_steps++}")).NextBool(chance) ? 1 : 0;
        }

        return (user, default);
    }

    private IEnumerable<string> Rank()
    {
        var users = _lastActive.Keys.Union(worldCase.Users);
        return _isInSetup || _usersUntilSettling is not null || users.Count(IsNamed) < 2 ? []
            : worldCase.AvoidsRaces || !worldCase.Order.IsEmpty ? _recorded.TakeLast(1)
            : users.OrderBy(GetRank);
    }

    // A rank depends only on the seed and the name, and not on which users have arrived so far.
    private ulong GetRank(string user) =>
        _random.Stream(FormattableString.Invariant($"rank {_ranking} {user}")).NextUInt64();

    private TimeSpan GetDeadline(string user, TimeSpan now) =>
        _lastActive.TryGetValue(user, out var last) ? last + GetQuietTime(user)
        : worldCase.Users.Contains(user) && _usersUntilSettling is null ? _startDeadline ??= now + StartTime
        : now;

    // Each user gets the long wait only once, because users that wait for each other would need it at every request.
    private TimeSpan GetQuietTime(string user) =>
        worldCase.WaitsForSlowUsers && !_followed.Contains(user) ? SlowQuietTime : QuietTime;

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
