namespace DynamoKv.Engine.Projections.Graphs;

/// <summary>One version in the causal history graph of a key.</summary>
/// <param name="Parents">The version's direct ancestors in the graph, ordered by ordinal.</param>
/// <param name="Holders">The nodes that currently store the version, in node order.</param>
/// <param name="IsCurrent">True if a read from all nodes would return this version.</param>
/// <param name="LostTo">
/// The earliest write that would overwrite this version unseen under last-write-wins, or null if there is none.
/// </param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record GraphVersion(
    WrittenVersion Written, ImmutableArray<Dot> Parents, ImmutableArray<VersionHolder> Holders, bool IsCurrent, Dot? LostTo)
{
    /// <summary>True if the cluster resolves conflicts by timestamp and ignores the version's clock.</summary>
    internal bool IsOrderedByTimestamp { get; init; }

    /// <summary>True if the version is not superseded, but reads treat it as deleted because its TTL is over.</summary>
    internal bool IsExpired { get; init; }

    /// <summary>True if the cluster uses last-write-wins, and a write that had not seen this version won.</summary>
    internal bool IsLost => IsOrderedByTimestamp && !IsCurrent && LostTo is not null;
}
