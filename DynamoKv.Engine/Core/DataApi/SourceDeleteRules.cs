// The rules for a key that the source of an import has deleted or let expire.
namespace DynamoKv.Engine.DataApi;

/// <summary>What an import does with a key that has no live value in its source.</summary>
internal enum SourceDeleteDecision
{
    /// <summary>The cluster has no live value either.</summary>
    Absent,

    Keep,

    Delete,
}

/// <summary>Selects the keys that an import deletes, and creates their deletes.</summary>
/// <remarks>Timestamps are never enough for a delete, because they come from two clusters' clocks.</remarks>
/// <param name="MayDelete">True if the lines are from another cluster's backup, and the import has no period.</param>
internal sealed record SourceDeleteRules(bool MayDelete)
{
    private static readonly RequestOptions StrictIfUnchanged = new(IsSloppy: false) { OnlyIfUnchanged = true };

    /// <summary>Creates a delete that fails if its coordinator has received a write since the selecting read.</summary>
    public static ClientRequest.Delete CreateDelete(Key key, CausalContext readContext) =>
        new(default, key, StrictIfUnchanged, readContext);

    /// <param name="line">A line that has no versions, or only expired ones.</param>
    /// <param name="stored">The result of a read that overlaps every write quorum.</param>
    public SourceDeleteDecision Decide(ImportLine line, SiblingSet stored)
    {
        if (!stored.HasLiveValue)
        {
            return SourceDeleteDecision.Absent;
        }

        return MayDelete && stored.Siblings.All(version => version.IsTombstone || IsSupersededCopy(version))
            ? SourceDeleteDecision.Delete
            : SourceDeleteDecision.Keep;

        // If the key's own history has the original write, the import has brought back one of this cluster's values.
        bool IsSupersededCopy(Sibling version) =>
            ImportOrigin.Read(version) is { FollowsSource: true, Dot: { } original }
            && line.Supersedes(original) && !stored.Context.Covers(original);
    }
}
