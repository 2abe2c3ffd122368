using DynamoKv.Engine.Testing.Hosted;

namespace DynamoKv.Engine.Testing.Search;

/// <summary>Explores the orders of one test's named users, and says what may be missing from them.</summary>
internal sealed class OrderSearch
{
    private readonly OrderTree _tree = new();
    private readonly SortedSet<string> _parallelUsers = new(StringComparer.Ordinal);
    private readonly SortedDictionary<OrderGapKind, OrderGap> _gaps = [];
    private readonly LateRuns _late = new(), _lateWithFaults = new();
    private ImmutableArray<string> _users = [];
    private UserPauses? _pauses;

    /// <summary>True if two named users sent requests in the first run. Any other test has one order.</summary>
    public bool HasSeveralUsers => _users.Length > 1;

    /// <summary>The number of distinct orders in the runs without faults.</summary>
    public int Count => HasSeveralUsers ? _tree.Count : 1;

    public bool HasUntried => _tree.HasUntried;

    public bool HasTriedAll => HasSeveralUsers && _tree.IsComplete && _parallelUsers.Count == 0 && _gaps.Count == 0;

    /// <inheritdoc cref="WorldRunResult.ParallelUsers"/>
    public IReadOnlyCollection<string> ParallelUsers => _parallelUsers;

    /// <summary>The first request of each kind that could have raced in a run without faults.</summary>
    public IReadOnlyCollection<OrderGap> Gaps => _gaps.Values;

    public static string DescribeParallelUsers(IEnumerable<string> users) =>
        $"Requests of {QuotedNames.Format(users)} ran in parallel, as with Promise.all, so real time decided their "
        + "order. Give each parallel request its own user name.";

    /// <inheritdoc cref="OrderTree.Plan"/>
    public OrderPlan Plan(ulong seed) => _tree.Plan(seed);

    /// <summary>Adds the known pauses, except those of users that seem to wait for others.</summary>
    public WorldCase AddPauses(WorldCase worldCase) =>
        _pauses?.AddTo(worldCase, _tree.BlockedUsers.ToHashSet()) ?? worldCase;

    public void LearnFirstRun(WorldRunResult result)
    {
        _users = [.. result.Steps.Select(step => step.User).Distinct()];
        _parallelUsers.UnionWith(result.ParallelUsers);
        AddGaps(result);
        if (HasSeveralUsers)
        {
            _pauses = new(result.Steps);
            _tree.Add(result.Steps, []);
        }
    }

    /// <summary>Returns true if the run has shown a new pause, so that its case is worth another run.</summary>
    /// <param name="plan">The plan of a later run, or null if that run had generated faults.</param>
    public bool Learn(OrderPlan? plan, WorldRunResult result)
    {
        _parallelUsers.UnionWith(result.ParallelUsers.Intersect(_users));
        if (_pauses is null)
        {
            return false;
        }

        var late = result.Steps.Where(step => step.IsLate && _users.Contains(step.User)).ToLookup(_pauses.TryLearn);
        List<string> missed = [.. late[false].Select(step => step.User)];
        var hasNewPause = late[true].Any();
        _pauses.Confirm(result.Steps);
        _late.Add(missed);
        if (plan is null)
        {
            _lateWithFaults.Add(missed);
        }
        else
        {
            // Without its prefix, the tree does not give up an order that the run has missed.
            _tree.Add(result.Steps, hasNewPause ? [] : plan.Prefix);
            AddGaps(result);
        }

        return hasNewPause;
    }

    public IEnumerable<string> FindWarnings()
    {
        if (HasSeveralUsers && _parallelUsers.Count > 0)
        {
            yield return DescribeParallelUsers(_parallelUsers);
        }

        if (_tree.VaryingUsers.Except(_parallelUsers).Order(StringComparer.Ordinal).ToList() is [_, ..] varying)
        {
            yield return $"The same order led to different requests of {QuotedNames.Format(varying)}, so orders may be "
                + "missing. Keep random numbers and the real time out of user names, keys and decisions.";
        }

        // In a complete tree, a later run has tried each order that a late request prevented.
        var (late, kind) = HasTriedAll ? (_lateWithFaults, " with faults") : (_late, "");
        if (late.Count > 0)
        {
            yield return $"In {CountedNoun.Format(late.Count, "run")}{kind}, the wait for "
                + $"{QuotedNames.Format(late.Users)} ran out before a request, so orders{kind} may be missing. Keep "
                + $"pauses under {DurationText.Exact(UserOrder.MaxWait)}, and do not name requests that wait for "
                + "other users, such as a final check.";
        }
    }

    private void AddGaps(WorldRunResult result)
    {
        foreach (var gap in result.Gaps)
        {
            _gaps.TryAdd(gap.Kind, gap);
        }
    }

    /// <summary>Counts the runs in which a wait ran out while its user had more to send.</summary>
    private sealed class LateRuns
    {
        public SortedSet<string> Users { get; } = new(StringComparer.Ordinal);

        public int Count { get; private set; }

        public void Add(List<string> users)
        {
            Users.UnionWith(users);
            Count += users.Count > 0 ? 1 : 0;
        }
    }
}
