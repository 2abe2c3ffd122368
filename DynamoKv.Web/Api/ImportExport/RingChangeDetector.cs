namespace DynamoKv.Web.Api.ImportExport;

/// <summary>Detects the changes after which a node drops rows that a scan of another node may have missed.</summary>
internal static class RingChangeDetector
{
    /// <summary>Ignores a change that is in progress, because nodes keep their rows until it has finished.</summary>
    public static bool HasChanged(Placement? before, Placement? after) => after is not null
        && (before is null
            || before.Quorum.N != after.Quorum.N
            || !before.Current.Members.AsSpan().SequenceEqual(after.Current.Members.AsSpan()));
}
