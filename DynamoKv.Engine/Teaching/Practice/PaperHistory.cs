namespace DynamoKv.Engine.Practice;

/// <summary>A random sequence of gets and puts on one key, executed with the engine's versioning rules.</summary>
/// <remarks>
/// A put's context always includes its coordinator's earlier writes. The engine's dotted version vectors then have no
/// gaps, so they equal the vector clocks of the Dynamo paper, and a student can use either.
/// </remarks>
internal sealed class PaperHistory
{
    private static readonly VersionRules Rules = VersionRules.For(VersionMode.Dotted);
    private static readonly string[] Clients = ["Ann", "Bob", "Cem"];

    private readonly Dictionary<NodeId, SiblingSet> _stored;
    private readonly List<PaperRequest> _requests = [];

    private PaperHistory(bool isReplicated)
    {
        (IsReplicated, Nodes) = (isReplicated, PaperNotation.Nodes(isReplicated ? 3 : 4));
        _stored = Nodes.ToDictionary(node => node, _ => SiblingSet.Empty);
    }

    /// <summary>The values, each of which is written once. They are short enough to label a row of clocks.</summary>
    public static IReadOnlyList<string> Values { get; } = ["egg", "fig", "jam", "oil", "tea"];

    /// <summary>True if requests reach every replica. Otherwise, a put is stored only on its coordinator.</summary>
    public bool IsReplicated { get; }

    public NodeId[] Nodes { get; }

    public IReadOnlyList<PaperRequest> Requests => _requests;

    public IEnumerable<PaperRequest.Put> Puts => _requests.OfType<PaperRequest.Put>();

    public PaperRequest.Get LastGet => (PaperRequest.Get)_requests[^1];

    /// <summary>Returns null if a get finds nothing, or if a put could only create a clock with a gap.</summary>
    public static PaperHistory? Draw(DeterministicRandom random, bool isReplicated)
    {
        var history = new PaperHistory(isReplicated);
        var values = new Queue<string>(random.Shuffled(Values));
        var unusedGets = new Dictionary<string, PaperRequest.Get>();
        var isUsable = history.TryPut(random, Clients[0], values.Dequeue(), source: null);
        while (isUsable && values.Count > 0)
        {
            var client = Clients[random.NextInt32(Clients.Length)];
            if (unusedGets.Remove(client, out var source))
            {
                isUsable = history.TryPut(random, client, values.Dequeue(), source);
            }
            else if (unusedGets.Count < values.Count)
            {
                unusedGets[client] = history.Get(random, client, nodeCount: isReplicated ? 3 : 2);
                isUsable = !unusedGets[client].Result.IsEmpty;
            }
        }

        history.Get(random, "Dan", nodeCount: 3);
        return isUsable ? history : null;
    }

    private PaperRequest.Get Get(DeterministicRandom random, string client, int nodeCount)
    {
        NodeId[] nodes = [.. random.Shuffled(Nodes)[..nodeCount].Order()];
        var result = nodes.Select(node => _stored[node]).Aggregate(Rules.Merge);
        var dropped = nodes.SelectMany(node => _stored[node].Siblings).Except(result.Siblings);
        var get = new PaperRequest.Get(_requests.Count + 1, client, nodes, result, [.. dropped]);
        _requests.Add(get);
        return get;
    }

    private bool TryPut(DeterministicRandom random, string client, string value, PaperRequest.Get? source)
    {
        var context = source?.Result.Context ?? VectorClock.Empty;
        var candidates = Array.FindAll(Nodes, node => context.CounterOf(node) == _stored[node].Context.CounterOf(node));
        if (candidates.Length == 0)
        {
            return false;
        }

        var coordinator = candidates[random.NextInt32(candidates.Length)];
        var dot = new Dot(new VersionActor(coordinator, 0), context.CounterOf(coordinator) + 1);
        var before = _stored[coordinator];
        var after = Rules.Put(before, context, WriteContent.Text(value), isTombstone: false, dot, Instant.Zero);
        foreach (var node in IsReplicated ? Nodes : [coordinator])
        {
            _stored[node] = Rules.Merge(_stored[node], after);
        }

        var version = after.Siblings.Single(sibling => sibling.Dot == dot);
        _requests.Add(new PaperRequest.Put(_requests.Count + 1, client, source, version, before, after));
        return true;
    }
}
