using System.Text.Json.Nodes;
using DynamoKv.Engine.Scenarios.Shapes;
using DynamoKv.Engine.Scenarios.Text;
using static DynamoKv.Engine.Simulation.ScenarioValueFormatter;

namespace DynamoKv.Engine.Scenarios.Grammar;

/// <summary>Parses and formats node names, rack names and keys in scenario files.</summary>
internal static class NameCodecs
{
    public static ScenarioValueCodec<NodeId> Node { get; } = ScalarCodecs.CustomString(
        "node", "a node name (1 to 63 letters, digits or hyphens)",
            text => NodeId.IsValid(text) ? (true, new NodeId(text)) : (false, default), node => FormatString(node.Value));

    public static ScenarioValueCodec<ImmutableArray<NodeId>> NodeList { get; } = new ListCodec<NodeId>(Node);

    public static ScenarioValueCodec<Key> Key { get; } = ScalarCodecs.CustomString(
        "key", "a key (1 to 1,024 bytes)",
            text => Primitives.Key.TryCreate(text, out var key, out _) ? (true, key) : (false, default), key => FormatString(key.Text), isName: true);

    public static ScenarioValueCodec<ImmutableArray<NodeId>> ClusterNodes { get; } = new ClusterNodesCodec();

    public static ScenarioValueCodec<ImmutableArray<string>> NodesOrRacks { get; } = new NodesOrRacksCodec();

    private sealed class ClusterNodesCodec : ScenarioValueCodec<ImmutableArray<NodeId>>
    {
        private static readonly ScenarioValueCodec<int> Count = ScalarCodecs.Integer(1, ClusterPart.MaxNodes);

        private static readonly MappingCodec<int> NodeCountCodec = new(
            "cluster.nodes", "Nodes with generated names: A to Z, or n001 and so on.", 5,
            new MappingFieldFactory<int>(5)
                .Define("count", "Number of nodes.", Count, count => count, (_, count) => count, isRequired: true));

        public override string ExpectedInput => "a list of node names (such as [A, B, C]) or a node count (such as 5)";

        public override string TypeName => "node list, number or `{ count: 5 }`";

        public override JsonObject BuildJsonSchema() => ScalarCodecs.CreateAnyOfSchema(
            NodeList.BuildJsonSchema(), Count.BuildJsonSchema(), NodeCountCodec.BuildJsonSchema());

        public override ImmutableArray<NodeId> Parse(TextNode node, ScenarioParseContext scope)
        {
            if (node is TextNode.Mapping)
            {
                return ClusterPart.Named(NodeCountCodec.Parse(node, scope));
            }

            if (node is TextNode.Scalar)
            {
                return ClusterPart.Named(Math.Max(1, Count.Parse(node, scope)));
            }

            var names = NodeList.Parse(node, scope);
            if (names.IsEmpty || names.Length > ClusterPart.MaxNodes)
            {
                scope.ReportError(node, $"A cluster must have 1 to {ClusterPart.MaxNodes.ToString("N0", CultureInfo.InvariantCulture)} nodes.");
            }
            else if (names.Distinct().Count() < names.Length)
            {
                scope.ReportError(node, $"Node {names.GroupBy(name => name).First(group => group.Count() > 1).Key} is listed more than once.");
            }

            return names;
        }

        public override string Format(ImmutableArray<NodeId> value) =>
            value.SequenceEqual(ClusterPart.Named(value.Length)) ? $"{{ count: {FormatNumber(value.Length)} }}" : NodeList.Format(value);
    }

    private sealed class NodesOrRacksCodec : ScenarioValueCodec<ImmutableArray<string>>
    {
        private static readonly ListCodec<string> NameList = new(ScalarCodecs.Text);

        public override string ExpectedInput => "a node name, a rack name, or a list of these";

        public override string TypeName => "string or list";

        public override JsonObject BuildJsonSchema() => ScalarCodecs.CreateAnyOfSchema(ScalarCodecs.CreateTypeSchema("string"), NameList.BuildJsonSchema());

        public override ImmutableArray<string> Parse(TextNode node, ScenarioParseContext scope) =>
            node is TextNode.Sequence ? NameList.Parse(node, scope) : [ScalarCodecs.Text.Parse(node, scope)];

        public override string Format(ImmutableArray<string> value) =>
            value.Length == 1 ? FormatString(value[0]) : NameList.Format(value);
    }
}
