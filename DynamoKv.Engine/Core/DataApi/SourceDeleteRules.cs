// The rules for a key that the source of an import has deleted or let expire.
namespace DynamoKv.Engine.DataApi;

/// <summary>What an import does with a key that has no live value in its source.</summary>
internal enum SourceDeleteDecision
{
    /// <summary>The cluster has no live value either.</summary>
    Absent,

    Keep,

    /// <summary>The key stays, although it is a copy whose delete the source may have reaped.</summary>
    KeepUnrecorded,

    Delete,
}

/// <summary>Selects the keys that an import deletes, and creates their deletes.</summary>
/// <remarks>Timestamps are never enough for a delete, because they come from two clusters' clocks.</remarks>
/// <param name="MayDelete">True if the lines are from another cluster's backup, and the import has no period.</param>
internal sealed record SourceDeleteRules(bool MayDelete)
{
    private static readonly RequestOptions StrictIfUnchanged = new(IsSloppy: false) { OnlyIfUnchanged = true };

    /// <summary>Creates a delete that fails if its coordinator has received a write since the selecting read.</summary>
    /// <remarks>The tombstone has an origin, so that it does not block a newer version from the source.</remarks>
    /// <param name="stored">The versions for which <see cref="Decide"/> chose a delete.</param>
    public static ClientRequest.Delete CreateDelete(ImportLine line, SiblingSet stored, CausalContext readContext)
    {
        var copy = stored.Siblings.Where(version => !version.IsTombstone).Select(ImportOrigin.Read)
            .OfType<ImportOrigin>().MaxBy(origin => origin.CurrentAt);
        var knownAt = new[] { line.CurrentAt, line.ExportedAt, copy?.CurrentAt }.Max();
        return new(default, line.Key, StrictIfUnchanged, readContext)
        {
            Metadata = knownAt is { } time ? new ImportOrigin(time, time, copy?.Dot).ToMetadata() : "",
        };
    }

    /// <summary>
    /// Returns true if a line stands for a key that the source has no record of. Its export time is that of the
    /// source's latest reaped delete.
    /// </summary>
    public static bool IsUnrecorded(ImportLine line) => line is { Versions: [], Context: null, ExportedAt: not null };

    /// <param name="line">A line that has no versions, or only expired ones.</param>
    /// <param name="stored">The result of a read that overlaps every write quorum.</param>
    public SourceDeleteDecision Decide(ImportLine line, SiblingSet stored)
    {
        if (!stored.HasLiveValue)
        {
            return SourceDeleteDecision.Absent;
        }

        if (IsUnrecorded(line) && stored.Siblings.Any(PredatesReapedDelete))
        {
            return SourceDeleteDecision.KeepUnrecorded;
        }

        return MayDelete && stored.Siblings.All(version => version.IsTombstone || IsSupersededCopy(version))
            ? SourceDeleteDecision.Delete
            : SourceDeleteDecision.Keep;

        bool PredatesReapedDelete(Sibling version) => !version.IsTombstone
            && ImportOrigin.Read(version) is { FollowsSource: true, Dot: not null } origin
            && origin.CurrentAt <= line.ExportedAt;

        // If the key's own history has the original write, the import has brought back one of this cluster's values.
        bool IsSupersededCopy(Sibling version) =>
            ImportOrigin.Read(version) is { FollowsSource: true, Dot: { } original }
            && line.Supersedes(original) && !stored.Context.Covers(original);
    }
}
