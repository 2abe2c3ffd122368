using DynamoKv.Engine.Testing.Hosted;

namespace DynamoKv.Engine.Testing.Search;

/// <summary>Explores the orders of one test's named users, and says what may be missing from them.</summary>
internal sealed class OrderSearch
{
    private readonly OrderTree _tree = new();
    private readonly SortedSet<string> _parallelUsers = new(StringComparer.Ordinal);
    private readonly LateRuns _late = new(), _lateWithFaults = new();
    private ImmutableArray<string> _users = [];
    private UserPauses? _pauses;

    /// <summary>True if two named users sent requests in the first run. Any other test has one order.</summary>
    public bool HasSeveralUsers => _users.Length > 1;

    /// <summary>The number of distinct orders in the runs without faults.</summary>
    public int Count => HasSeveralUsers ? _tree.Count : 1;

    public bool HasUntried => _tree.HasUntried;

    public bool HasTriedAll => HasSeveralUsers && _tree.IsComplete && _parallelUsers.Count == 0;

    /// <inheritdoc cref="WorldRunResult.ParallelUsers"/>
    public IReadOnlyCollection<string> ParallelUsers => _parallelUsers;

    /// <summary>The pauses that are worth a wait. A user that missed its turn probably waits for another.</summary>
    public ImmutableDictionary<string, TimeSpan> Pauses =>
        _pauses?.GetLongest().RemoveRange(_tree.BlockedUsers) ?? ImmutableDictionary<string, TimeSpan>.Empty;

    public static string DescribeParallelUsers(IEnumerable<string> users) =>
        $"Requests of {QuotedNames.Format(users)} ran in parallel, as with Promise.all, so real time decided their "
        + "order. Give each parallel request its own user name.";

    /// <inheritdoc cref="OrderTree.Plan"/>
    public OrderPlan Plan(ulong seed) => _tree.Plan(seed);

    public void LearnFirstRun(WorldRunResult result)
    {
        _users = [.. result.Steps.Select(step => step.User).Distinct()];
        _parallelUsers.UnionWith(result.ParallelUsers);
        if (HasSeveralUsers)
        {
            _pauses = new(result.Steps);
            _tree.Add(result.Steps, []);
        }
    }

    /// <param name="plan">The plan of a later run, or null if that run had generated faults.</param>
    public void Learn(OrderPlan? plan, WorldRunResult result)
    {
        _parallelUsers.UnionWith(result.ParallelUsers.Intersect(_users));
        if (_pauses is null)
        {
            return;
        }

        List<string> late = [.. result.Steps.Where(step => step.IsLate).Select(step => step.User).Intersect(_users)];
        _pauses.Confirm(result.Steps);
        _late.Add(late);
        if (plan is null)
        {
            _lateWithFaults.Add(late);
        }
        else
        {
            _tree.Add(result.Steps, plan.Prefix);
        }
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
                + "missing. Keep random numbers and the real time out of user names, keys, values and decisions.";
        }

        // In a complete tree, a later run has tried each order that a late request prevented.
        var (late, kind) = HasTriedAll ? (_lateWithFaults, " with faults") : (_late, "");
        if (late.Count > 0)
        {
            yield return $"In {CountedNoun.Format(late.Count, "run")}{kind}, the wait for "
                + $"{QuotedNames.Format(late.Users)} ran out before a request, so orders{kind} may be missing. Keep "
                + $"pauses under {DurationText.Exact(UserOrder.MaxWait)}, do not sleep before a retry, and do not name "
                + "requests that wait for other users, such as a final check.";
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
