using DynamoKv.Engine.Projections.Merkle;

namespace DynamoKv.Engine.Practice;

/// <summary>What the picture of a worked solution shows. The page decides the layout.</summary>
/// <param name="Caption">How to read the picture.</param>
/// <param name="Description">The content of the picture, for a student who cannot see it.</param>
internal closed record PracticePicture(string Caption, string Description)
{
    /// <summary>How a counter relates to the other counters of its node.</summary>
    public enum Emphasis
    {
        None,
        Lower,
        Higher,

        /// <summary>The counter is part of the answer, or is copied into it.</summary>
        Chosen,
    }

    /// <summary>Vector clocks, with one column for each node.</summary>
    public sealed record Clocks(string Caption, NodeId[] Nodes, ClockLine[] Lines)
        : PracticePicture(Caption, string.Join(' ', Lines.Select(line =>
            $"{line.Label}: {string.Join(", ", Nodes.Zip(line.Cells, (node, cell) => $"{node} {cell.Counter}"))}"
            + (line.Note is null ? "." : $" ({line.Note})."))));

    /// <summary>One clock. <c>StartsGroup</c> separates it from the clocks above it.</summary>
    public sealed record ClockLine(
        string Label, (long Counter, Emphasis Emphasis)[] Cells, string? Note = null, bool StartsGroup = false);

    /// <summary>A ring with tokens, keys, highlighted clockwise ranges, and the answer in its center.</summary>
    /// <param name="RangeOwner">The node that stores the ranges, or null if the range is the walk from a key.</param>
    public sealed record Ring(
        string Caption,
        string Description,
        TokenMark[] Tokens,
        KeyMark[] Keys,
        RingRange[] Ranges,
        NodeId? RangeOwner,
        string Result) : PracticePicture(Caption, Description);

    /// <summary>A token, which is hollow unless it is chosen. <c>Note</c> is a rank or one short word.</summary>
    public sealed record TokenMark(Token Token, bool IsChosen, string? Note = null);

    public sealed record KeyMark(string Name, RingPosition Position, bool IsChosen);

    /// <summary>Every pair of R and W, and the overlap of the quorums in one right answer.</summary>
    public sealed record Quorums(string Caption, string Description, Quorum Example, QuorumCell[] Cells)
        : PracticePicture(Caption, Description);

    /// <summary>A pair of R and W with the number of the first requirement that it breaks, or null if none.</summary>
    public sealed record QuorumCell(int R, int W, int? Broken);

    /// <summary>A finished comparison of the Merkle trees of replicas A and B.</summary>
    public sealed record MerkleTrees(string Caption, string Description, MerkleMatch Match)
        : PracticePicture(Caption, Description);
}
