using System.IO.Hashing;
using DynamoKv.Engine.Testing.Hosted;

namespace DynamoKv.Engine.Testing.Search;

/// <summary>Holds the orders that a test's named users have had without faults, and plans an untried one.</summary>
/// <remarks>
/// After any steps, each user that sent another request later in the same run could have gone next. So the branches do
/// not depend on real time, and no run is spent on finding them. If a user does not take its turn, because it pauses or
/// waits for another user, the branch is given up, and the tree can no longer be complete.
/// </remarks>
internal sealed class OrderTree
{
    /// <summary>A larger tree is abandoned, and the seed alone chooses the later orders.</summary>
    public const int MaxBranches = 100_000;

    // Branches with more orders than a hunt will try are equally likely, so that a huge tree is sampled broadly.
    private const double MaxWeight = 1_000;

    private readonly Branch _root = new(null, "", 0);
    private readonly HashSet<ulong> _orders = [];
    private readonly HashSet<string> _varyingUsers = [];
    private readonly HashSet<(string User, int Number)> _blockedSteps = [];
    private int _branches;

    /// <summary>The number of distinct orders, up to <see cref="MaxBranches"/>.</summary>
    public int Count => _orders.Count;

    public bool HasUntried => IsFull || _root.Untried > 0;

    /// <summary>True if the test has no other orders.</summary>
    public bool IsComplete => !HasUntried && _blockedSteps.Count == 0 && _varyingUsers.Count == 0;

    /// <summary>The users that sent different requests after the same steps.</summary>
    public IReadOnlyCollection<string> VaryingUsers => _varyingUsers;

    /// <summary>The users that did not take a planned turn, although they had more to send.</summary>
    public IEnumerable<string> BlockedUsers => _blockedSteps.Select(step => step.User);

    private bool IsFull => _branches > MaxBranches;

    /// <summary>Plans an untried order, or a known one if none is left.</summary>
    public OrderPlan Plan(ulong seed)
    {
        if (IsFull || _root.Next is null)
        {
            return new(seed, [], []);
        }

        // A step that was blocked once is probably blocked elsewhere too, and a run that waits for it repeats an order.
        var ranking = new UserRanking(seed);
        var target = FindUntried(ranking, one => one.WasReady || !_blockedSteps.Contains((one.User, one.Number)))
            ?? FindUntried(ranking, _ => true)
            ?? FindKnown(ranking);
        var active = (target.Parent ?? _root).Next!.Select(branch => branch.User);
        return new(
            seed,
            [.. target.GetPath().Reverse().Skip(1).Select(branch => branch.User)],
            [.. _root.Next.Select(branch => branch.User).Except(active)]);
    }

    /// <param name="prefix">The prefix of the run's plan.</param>
    public void Add(ImmutableArray<UserStep> steps, ImmutableArray<string> prefix)
    {
        if (_orders.Count < MaxBranches)
        {
            var order = string.Join('\n', steps.Select(step => step.User));
            _orders.Add(XxHash64.HashToUInt64(Encoding.UTF8.GetBytes(order)));
        }

        var left = steps.GroupBy(step => step.User).ToDictionary(user => user.Key, user => new Queue<UserStep>(user));
        var (branch, orders) = (_root, CountOrders(steps));
        foreach (var step in steps.TakeWhile(_ => !IsFull))
        {
            Expand(branch, left, orders[branch.Depth] / (steps.Length - branch.Depth));
            branch = branch.Find(step.User)!;
            if (branch.Next is not null && branch.Content != step.Content)
            {
                _varyingUsers.Add(step.User);
            }

            branch.Content = step.Content;
            left[step.User].Dequeue();
            if (left[step.User].Count == 0)
            {
                left.Remove(step.User);
            }
        }

        if (!IsFull)
        {
            Expand(branch, left, 0);
            branch.Recount();
            GiveUpIfMissed(prefix, steps);
        }
    }

    // Returns, for each depth, the number of orders of the remaining steps. An overflow to infinity is harmless.
    private static double[] CountOrders(ImmutableArray<UserStep> steps)
    {
        var (orders, counts) = (new double[steps.Length + 1], new Dictionary<string, int>());
        orders[^1] = 1;
        for (var depth = steps.Length - 1; depth >= 0; depth--)
        {
            var own = counts[steps[depth].User] = counts.GetValueOrDefault(steps[depth].User) + 1;
            orders[depth] = orders[depth + 1] * (steps.Length - depth) / own;
        }

        return orders;
    }

    // These are exponential variables, so a branch has the lowest one with a chance in proportion to its untried
    // orders. With equal chances, the orders of the largest branch would come last.
    private static double GetPriority(Branch branch, UserRanking ranking) =>
        -Math.Log(1 - ranking.GetRank(branch.User, branch.Depth - 1)) / Math.Min(branch.Untried, MaxWeight);

    /// <param name="left">The steps that each user took after this branch.</param>
    /// <param name="ordersPerStep">The number of orders of those steps, divided by the number of steps.</param>
    private void Expand(Branch branch, Dictionary<string, Queue<UserStep>> left, double ordersPerStep)
    {
        if (branch.Next?.ConvertAll(next => next.User) is { } known)
        {
            _varyingUsers.UnionWith(known.Except(left.Keys).Concat(left.Keys.Except(known)));
        }

        branch.Next ??= [];
        foreach (var (user, steps) in left)
        {
            if (branch.Find(user) is not { } next)
            {
                next = new(branch, user, steps.Peek().Number) { Untried = ordersPerStep * steps.Count };
                branch.Next.Add(next);
                _branches++;
            }

            next.WasReady |= steps.Peek().Arrival <= branch.Depth;
        }
    }

    private void GiveUpIfMissed(ImmutableArray<string> prefix, ImmutableArray<UserStep> steps)
    {
        var target = prefix.Aggregate(_root, (branch, user) => branch.Find(user)!)!;
        if (target.Next is not null)
        {
            return;
        }

        target.Untried = 0;
        target.Parent!.Recount();

        // If the user sent nothing more, Expand has already found that it varies.
        var followed = prefix.Zip(steps).TakeWhile(pair => pair.First == pair.Second.User).Count();
        if (steps.Skip(followed).FirstOrDefault(step => step.User == prefix[followed]) is { } late)
        {
            _blockedSteps.Add((late.User, late.Number));
        }
    }

    private Branch? FindUntried(UserRanking ranking, Func<Branch, bool> isWanted)
    {
        var stack = new Stack<Branch>([_root]);
        while (stack.TryPop(out var branch))
        {
            if (branch.Next is null && isWanted(branch))
            {
                return branch;
            }

            var open = (branch.Next ?? []).Where(next => next.Untried > 0);
            foreach (var next in open.OrderByDescending(one => GetPriority(one, ranking)))
            {
                stack.Push(next);
            }
        }

        return null;
    }

    private Branch FindKnown(UserRanking ranking)
    {
        var branch = _root;
        while (branch.Next!.Where(one => one.Next is not null).MinBy(GetRank) is { } next)
        {
            branch = next;
        }

        return branch;

        double GetRank(Branch one) => ranking.GetRank(one.User, one.Depth - 1);
    }

    /// <summary>The choice of a user after the steps that lead to the parent.</summary>
    private sealed class Branch(Branch? parent, string user, int number)
    {
        public Branch? Parent { get; } = parent;

        public int Depth { get; } = parent is null ? 0 : parent.Depth + 1;

        public string User => user;

        /// <inheritdoc cref="UserStep.Number"/>
        public int Number => number;

        /// <inheritdoc cref="UserStep.Content"/>
        public ulong Content { get; set; }

        /// <summary>The choices that follow, or null until a run has taken this branch.</summary>
        public List<Branch>? Next { get; set; }

        /// <summary>An estimate of the untried orders in this branch. It is 0 only if there are none.</summary>
        public double Untried { get; set; }

        /// <summary>True if, in any run, the user's request had already arrived when the choice was made.</summary>
        public bool WasReady { get; set; }

        public Branch? Find(string name) => Next?.Find(next => next.User == name);

        /// <summary>Returns this branch and its ancestors, up to the root.</summary>
        public IEnumerable<Branch> GetPath()
        {
            for (var branch = this; branch is not null; branch = branch.Parent)
            {
                yield return branch;
            }
        }

        public void Recount()
        {
            foreach (var branch in GetPath())
            {
                branch.Untried = branch.Next!.Sum(next => next.Untried);
            }
        }
    }
}
