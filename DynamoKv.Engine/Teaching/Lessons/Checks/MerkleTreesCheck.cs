using DynamoKv.Engine.Projections.Merkle;
using static DynamoKv.Engine.Texts.NumberText;

namespace DynamoKv.Engine.Lessons.Checks;

/// <summary>
/// Checks how the Merkle trees of two nodes differ over their shared ranges (Dynamo paper, section 4.7).
/// </summary>
/// <param name="Keys">The exact number of differing keys, or null for at least one.</param>
internal sealed record MerkleTreesCheck(NodeId Left, NodeId Right, int? Keys) : LessonCheck
{
    /// <inheritdoc/>
    public override string Words => $"the Merkle trees of {Left} and {Right} " + (Keys is not { } count ? "differ" : count == 0
        ? "have equal roots" : $"differ in {FormatCount(count, "key")}");

    /// <inheritdoc/>
    public override CheckResult Look(LessonMoment moment) => CheckResult.Now(
        Compare(moment) is { Ranges.IsEmpty: false } found && (Keys is { } count ? found.DifferingKeys == count : found.DifferingKeys > 0), moment);

    internal override string Observe(LessonMoment moment) => Compare(moment) switch
    {
        null => "Anti-entropy is off, so the nodes have no Merkle trees.",
        { Ranges.IsEmpty: true } => $"{Left} and {Right} share no range.",
        { DifferingKeys: 0 } => $"The trees of {Left} and {Right} are equal.",
        var found => $"The trees of {Left} and {Right} differ in {FormatCount(found.DifferingKeys, "key")}.",
    };

    private ReplicaComparison? Compare(LessonMoment moment) => moment.Options.AntiEntropy is { } trees
        ? ReplicaComparison.Of(moment.Snapshot, moment.Placement, Left, Right, moment.Options.Quorum.N, trees.Leaves)
        : null;
}
