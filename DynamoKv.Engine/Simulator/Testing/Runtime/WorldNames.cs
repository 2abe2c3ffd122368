namespace DynamoKv.Engine.Testing.Runtime;

/// <summary>Resolves the names that a test uses for nodes and clients, and rejects unknown ones.</summary>
internal sealed class WorldNames(ImmutableArray<NodeId> nodes)
{
    public const int MaxClientNameLength = 63;

    private readonly SortedDictionary<string, int> _clientCounts = new(StringComparer.Ordinal);

    public ImmutableArray<NodeId> Nodes => nodes;

    public static bool IsClientName(string name) =>
        !string.IsNullOrWhiteSpace(name) && name.Length <= MaxClientNameLength && !name.Any(char.IsControl);

    /// <summary>Registers a client, and returns the number of clients that now have its name.</summary>
    public int AddClient(string name)
    {
        ArgumentNullException.ThrowIfNull(name);
        if (!IsClientName(name))
        {
            throw new ArgumentException(
                $"A client needs a name of 1 to {MaxClientNameLength} printable characters, such as \"ann\".",
                nameof(name));
        }

        return _clientCounts[name] = _clientCounts.GetValueOrDefault(name) + 1;
    }

    public string GetClient(string client)
    {
        ArgumentNullException.ThrowIfNull(client);
        return _clientCounts.ContainsKey(client) ? client : throw new ArgumentException(
            $"The world has no client '{client}'. Create it with world.Client first."
            + (_clientCounts.Count == 0 ? "" : $" The clients are {string.Join(", ", _clientCounts.Keys)}."),
            nameof(client));
    }

    public NodeId GetNode(string node)
    {
        ArgumentNullException.ThrowIfNull(node);
        return NodeId.TryParse(node, out var id) && nodes.Contains(id) ? id : throw new ArgumentException(
            $"The cluster has no node '{node}'. The nodes are {string.Join(", ", nodes)}.", nameof(node));
    }

    /// <summary>Resolves the groups of a partition, and adds a group for the nodes that are not listed.</summary>
    public ImmutableArray<ImmutableArray<NodeId>> GetPartition(IEnumerable<string>[] groups)
    {
        ArgumentNullException.ThrowIfNull(groups);
        var sides = groups.Select(group => (group ?? []).Select(GetNode).ToImmutableArray()).ToList();
        List<NodeId> listed = [.. sides.SelectMany(side => side)];
        if (nodes.Except(listed).ToImmutableArray() is [_, ..] rest)
        {
            sides.Add(rest);
        }

        var problem = listed.CountBy(node => node).FirstOrDefault(count => count.Value > 1) is { Value: > 1 } repeated
            ? $"Node {repeated.Key} is listed more than once. A node can be in only one group."
            : sides.Count < 2 || sides.Exists(side => side.IsEmpty)
                ? "A partition needs at least two groups, and each group needs a node. For example: [\"A\"], [\"B\"]."
                : null;
        return problem is null ? [.. sides] : throw new ArgumentException(problem, nameof(groups));
    }
}
