using DynamoKv.Engine.Projections.Merkle;

namespace DynamoKv.Web.UI.Views.Merkle;

/// <summary>What the picture of two Merkle trees shows.</summary>
/// <param name="Steps">The number of comparison steps that are complete.</param>
internal sealed record MerkleScene(MerkleMatch Match, int Steps, ReplicaPair Pair, Key? Key, NodeId? SelectedNode)
{
    /// <summary>The running exchange that decides what is compared so far, and the range's index in it.</summary>
    public (ExchangeProgress Progress, int Range)? Exchange { get; init; }

    /// <summary>A warning about replicas of the range that cannot be compared, or null if there are none.</summary>
    public string? UnreachableNote { get; init; }

    /// <summary>True while a running exchange has not yet reached all differing leaves.</summary>
    public bool IsDescending => Exchange is not null && FindCompared().Count < Match.Cells.Length;

    public MerkleCell Root => Match.Cells[0];

    public int Depth => Math.Max(int.Log2(Match.LeafCount), Match.Depth);

    public string Label =>
        TextTemplate.Format(
            MerkleText.DiagramLabel, Pair.Left, Pair.Right, Match.LeafCount, Match.DifferingLeaves.Count());

    public string Footnote => IsDescending ? DescribeDescent()
        : Steps == 0 ? MerkleText.StepNone
        : UnreachableNote ?? TextTemplate.Format(
            Root.IsEqual ? MerkleText.NoteEqual : MerkleText.NoteDifferent, Match.Steps[Steps - 1].Hashes,
            CountedNoun.Format(Math.Max(Root.LeftKeys, Root.RightKeys), "key"));

    /// <summary>Returns the tree nodes whose hashes the completed steps have compared, by heap index.</summary>
    public Dictionary<int, MerkleCell> FindCompared()
    {
        if (Exchange is var (progress, range))
        {
            return Match.Cells.Where(cell => progress.HasCompared(range, cell.Place)).ToDictionary(cell => cell.Place);
        }

        var places = Match.Steps.Take(Steps)
            .SelectMany(step => step.Differs
                ? new[] { step.Place, 2 * step.Place, (2 * step.Place) + 1 }
                : [step.Place]).ToHashSet();
        return Match.Cells.Where(cell => places.Contains(cell.Place)).ToDictionary(cell => cell.Place);
    }

    /// <summary>Returns the heap index of the key's ancestor on a level, or null if the range lacks the key.</summary>
    public int? FindKey(int level) =>
        Key is { } key && RingPosition.OfKey(key) is var position && Root.Range.Contains(position)
        ? (1 << level)
        + (int)((double)unchecked(position.Value - Root.Range.Start.Value - 1) / Root.Range.Length * (1 << level))
        : null;

    private string DescribeDescent() => FindCompared() is { Count: > 0 } compared
        ? TextTemplate.Format(MerkleText.NoteDescending, compared.Values.Max(cell => cell.Level) + 1, Depth + 1)
        : MerkleText.NoteSearching;
}
