using DynamoKv.Engine.Projections.Merkle;

namespace DynamoKv.Web.UI.Views.Merkle;

/// <summary>Formats the tree nodes and steps of a Merkle tree comparison for display.</summary>
public static class MerkleLabels
{
    private const int MaxListedKeys = 3;

    /// <summary>Formats a tree node's 1-based position, such as "root", "level 1, 2" or "leaf 5".</summary>
    public static string FormatPosition(MerkleCell cell) => cell switch
    {
        { Level: 0 } => MerkleText.PositionRoot,
        { IsLeaf: true } => TextTemplate.Format(MerkleText.PositionLeaf, cell.Position + 1),
        _ => TextTemplate.Format(MerkleText.PositionInner, cell.Level, cell.Position + 1),
    };

    public static string FormatKeyCount(int count) => count switch
    {
        0 => MerkleText.BoxEmpty,
        1 => MerkleText.KeyOne,
        _ => TextTemplate.Format(MerkleText.KeyMany, count),
    };

    public static string FormatTooltip(MerkleMatch match, MerkleCell cell, int steps, NodeId left, NodeId right)
    {
        return TextTemplate.Format(
            MerkleText.BoxTitle, FormatPosition(cell), FormatState(match, cell.Place, steps), left, cell.LeftHash,
            FormatKeyCount(cell.LeftKeys), right, cell.RightHash, FormatKeyCount(cell.RightKeys));
    }

    /// <summary>Summarizes the comparison of a range, such as "1 key differs: cart:carol".</summary>
    public static string FormatRangeSummary(IReadOnlyCollection<Key> keys, IReadOnlyCollection<Key> differing)
    {
        return differing.Count switch
        {
            0 when keys.Count == 0 => MerkleText.RangeEmpty,
            0 => TextTemplate.Format(MerkleText.RangeSame, FormatKeyCount(keys.Count), FormatKeyList(keys)),
            1 => TextTemplate.Format(MerkleText.RangeOne, FormatKeyList(differing)),
            _ => TextTemplate.Format(MerkleText.RangeMany, differing.Count, FormatKeyList(differing)),
        };
    }

    public static string FormatState(MerkleMatch match, int cellIndex, int steps) => match.KnowledgeOf(cellIndex, steps) switch
    {
        MerkleKnowledge.Equal => MerkleText.StateEqual,
        MerkleKnowledge.Differs => MerkleText.StateDiffers,
        _ => match.IsSpared(cellIndex, steps) ? MerkleText.StateImpliedEqual : MerkleText.StateNotCompared,
    };

    /// <summary>Describes the latest comparison step, or the overall result once all steps are complete.</summary>
    public static string FormatStep(MerkleMatch match, int steps, NodeId left, NodeId right)
    {
        if (steps == 0)
        {
            return MerkleText.StepNone;
        }

        if (steps == match.Steps.Length && steps > 1 && match.DifferingLeaves.Count() is > 0 and var leaves)
        {
            return leaves == 1
                ? TextTemplate.Format(MerkleText.StepLastOne, match.LeafCount)
                : TextTemplate.Format(MerkleText.StepLast, leaves, match.LeafCount);
        }

        var step = match.Steps[steps - 1];
        var cell = match.Cell(step.Place);
        if (!step.Differs)
        {
            return TextTemplate.Format(MerkleText.StepEqual, left, right, FormatPosition(cell));
        }

        var children = match.Cells.Where(child => child.Place / 2 == step.Place && child.Place > 1).ToArray();
        return children.Length < 2
            ? TextTemplate.Format(MerkleText.StepLeaf, left, right, FormatPosition(cell))
            : TextTemplate.Format(MerkleText.StepDiffers, left, right, FormatPosition(cell), FormatEquality(children[0]), FormatEquality(children[1]));
    }

    private static string FormatKeyList(IReadOnlyCollection<Key> keys) =>
        keys.Count <= MaxListedKeys
            ? TextTemplate.FormatList(keys)
            : TextTemplate.Format(MerkleText.NamesMore, TextTemplate.FormatList(keys.Take(MaxListedKeys)), keys.Count - MaxListedKeys);

    private static string FormatEquality(MerkleCell cell) => cell.IsEqual ? MerkleText.Same : MerkleText.Differs;
}
