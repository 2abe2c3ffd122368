using DynamoKv.Engine.Lessons.Checks;
using DynamoKv.Engine.Scenarios.Grammar;
using DynamoKv.Engine.Scenarios.Shapes;

namespace DynamoKv.Engine.Lessons.Grammar;

/// <summary>Checks on where keys live and how evenly.</summary>
internal static class PlacingChecks
{
    private const int MaxNodes = 1_000;

    public static ImmutableArray<TaggedKind<LessonCheck>> All { get; } =
    [
        CheckGrammar.Kind("came_to", "A node holds exactly these keys, as assigned by the ring.",
            new LessonCheck.CameTo(default, []),
            of =>
            [
                of.Of("node", "Node to check.", Names.Node, x => x.Node, (x, v) => x with { Node = v }, isRequired: true),
                of.Of("keys", "Expected keys.", new ListShape<Key>(Names.Key),
                    x => x.Keys, (x, v) => x with { Keys = v }, isRequired: true),
            ]),
        CheckGrammar.Kind("balance", "Measures load balance, where load is keys per node.",
            new LessonCheck.Balance(LessonCheck.Balance.PaperShare),
            of =>
            [
                of.Of("within", "Allowed deviation from the mean load.", Scalars.Share,
                    x => x.Within, (x, v) => x with { Within = v }),
                of.Of("min_outside", "Minimum nodes outside that range.", Scalars.Whole(0, MaxNodes),
                    x => x.MinOutside, (x, v) => x with { MinOutside = v }),
                of.Maybe("max_outside", "Maximum nodes outside that range.", Scalars.Whole(0, MaxNodes),
                    x => x.MaxOutside, (x, v) => x with { MaxOutside = v }),
                of.Of("min_efficiency", "Minimum ratio of mean to highest load.", Scalars.Share,
                    x => x.MinEfficiency, (x, v) => x with { MinEfficiency = v }),
                of.Of("max_efficiency", "Maximum ratio of mean to highest load.", Scalars.Share,
                    x => x.MaxEfficiency, (x, v) => x with { MaxEfficiency = v }),
                of.Maybe("node", "Node that `min_times` applies to.", Names.Node,
                    x => x.Node, (x, v) => x with { Node = v }),
                of.Of("min_times", "Minimum ratio of the node's load to the mean.", Scalars.Number,
                    x => x.MinTimes, (x, v) => x with { MinTimes = v }),
            ]),
    ];
}
