using System.Text.RegularExpressions;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Grammar;
using DynamoKv.Engine.Scenarios.Shapes;
using DynamoKv.Engine.Scenarios.Text;

namespace DynamoKv.Engine.Challenges;

/// <summary>
/// Renames the nodes and keys in a challenge file. Working on the syntax tree covers every check, action and assertion
/// without knowing any of them.
/// </summary>
/// <param name="Nodes">The new name of each node of the cluster.</param>
/// <param name="Keys">The new name of each key that the player may use.</param>
internal sealed partial record ChallengeNames(
    IReadOnlyDictionary<string, string> Nodes, IReadOnlyDictionary<string, string> Keys)
{
    [GeneratedRegex(@"\{([^{}]+)\}")]
    private static partial Regex Placeholder { get; }

    [GeneratedRegex(@"\(([^(),]+),([^()]+)\)")]
    private static partial Regex ClockEntry { get; }

    /// <summary>Returns the names that change nothing but the placeholders of a file, which may be invalid.</summary>
    public static ChallengeNames Keep(TextNode root)
    {
        var scope = new ScenarioParseContext();
        var nodes = FindField(root, "scenario", "cluster", "nodes") is { } listed
            ? NameCodecs.ClusterNodes.Parse(listed, scope)
            : new ClusterPart().Nodes;
        var keys = (FindField(root, "break_it", "keys") as TextNode.Sequence)?.Items ?? [];
        return new(
            ToIdentity(scope.ErrorCount == 0 ? nodes.Select(node => node.Value) : []),
            ToIdentity(keys.OfType<TextNode.Scalar>().Select(key => key.Value)));

        static Dictionary<string, string> ToIdentity(IEnumerable<string> names) =>
            names.Distinct().ToDictionary(name => name);
    }

    public static TextNode? FindField(TextNode root, params string[] path) =>
        path.Aggregate((TextNode?)root, (node, name) => (node as TextNode.Mapping)?.Find(name));

    public TextNode Apply(TextNode root) => Rename(root, "");

    /// <param name="path">The names of the enclosing fields, each preceded by a dot.</param>
    private TextNode Rename(TextNode node, string path) => node switch
    {
        // The list of nodes keeps its order, which would otherwise reveal how the roles were swapped.
        _ when path is ".id" or ".variants" or ".scenario.cluster.nodes" => node,
        TextNode.Scalar scalar => scalar with { Value = Rename(scalar.Value, path[(path.LastIndexOf('.') + 1)..]) },
        TextNode.Sequence list => list with { Items = [.. list.Items.Select(item => Rename(item, path))] },
        TextNode.Mapping map => map with
        {
            Entries =
            [
                .. map.Entries.Select(entry =>
                    entry with { Value = Rename(entry.Value, $"{path}.{entry.Name.Value.ToLowerInvariant()}") }),
            ],
        },
        _ => node,
    };

    private string Rename(string text, string field) => field switch
    {
        "key" or "keys" or "names" or "bitflip" => Keys.GetValueOrDefault(text, text),
        "clock" when text.StartsWith('[') => RenameClock(text),
        _ => Nodes.GetValueOrDefault(text) ?? Placeholder.Replace(text, match =>
            Nodes.GetValueOrDefault(match.Groups[1].Value)
                ?? Keys.GetValueOrDefault(match.Groups[1].Value, match.Value)),
    };

    // A clock is compared as text, so its entries must stay sorted by node.
    private string RenameClock(string clock)
    {
        var entries = ClockEntry.Matches(clock)
            .Select(match => (Node: Rename(match.Groups[1].Value.Trim(), ""), Counter: match.Groups[2].Value))
            .OrderBy(entry => entry.Node, StringComparer.Ordinal);
        return $"[{string.Join(',', entries.Select(entry => $"({entry.Node},{entry.Counter})"))}]";
    }
}
