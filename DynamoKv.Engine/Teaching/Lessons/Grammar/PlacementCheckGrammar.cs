using DynamoKv.Engine.Lessons.Checks;
using DynamoKv.Engine.Scenarios.Grammar;
using DynamoKv.Engine.Scenarios.Shapes;

namespace DynamoKv.Engine.Lessons.Grammar;

/// <summary>Defines the lesson check syntax for key placement and load balance.</summary>
internal static class PlacementCheckGrammar
{
    private const int MaxNodes = 1_000;

    public static ImmutableArray<TaggedUnionCase<LessonCheck>> All { get; } =
    [
        CheckGrammar.DefineCheck("came_to", "A node holds exactly the listed keys, and these are the keys that the ring assigns to it.",
            new KeyTransferCheck(default, []),
            fields =>
            [
                fields.Define("node", "Node to check.", NameCodecs.Node, x => x.Node, (x, v) => x with { Node = v }, isRequired: true),
                fields.Define("keys", "Keys that the node must hold.", new ListCodec<Key>(NameCodecs.Key),
                    x => x.Keys, (x, v) => x with { Keys = v }, isRequired: true),
            ]),
        CheckGrammar.DefineCheck("balance", "Checks how evenly the load is spread. A node's load is the number of keys that it stores.",
            new LoadBalanceCheck(LoadBalanceCheck.PaperShare),
            fields =>
            [
                fields.Define("within", "A node is out of balance if its load deviates from the mean by more than this percentage.", ScalarCodecs.Fraction,
                    x => x.Within, (x, v) => x with { Within = v }),
                fields.Define("min_outside", "Minimum number of nodes that are out of balance.", ScalarCodecs.Integer(0, MaxNodes),
                    x => x.MinOutside, (x, v) => x with { MinOutside = v }),
                fields.DefineOptional("max_outside", "Maximum number of nodes that are out of balance.", ScalarCodecs.Integer(0, MaxNodes),
                    x => x.MaxOutside, (x, v) => x with { MaxOutside = v }),
                fields.Define("min_efficiency", "Minimum ratio of the mean load to the highest load.", ScalarCodecs.Fraction,
                    x => x.MinEfficiency, (x, v) => x with { MinEfficiency = v }),
                fields.Define("max_efficiency", "Maximum ratio of the mean load to the highest load.", ScalarCodecs.Fraction,
                    x => x.MaxEfficiency, (x, v) => x with { MaxEfficiency = v }),
                fields.DefineOptional("node", "Node that `min_times` applies to.", NameCodecs.Node,
                    x => x.Node, (x, v) => x with { Node = v }),
                fields.Define("min_times", "Minimum load of `node`, as a multiple of the mean load.", ScalarCodecs.Number,
                    x => x.MinTimes, (x, v) => x with { MinTimes = v }),
            ]),
    ];
}
