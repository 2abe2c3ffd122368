namespace DynamoKv.Web.Sessions.Monitoring;

/// <summary>Lists the members' warnings about resources, with the advice that depends on the whole cluster.</summary>
internal static class ResourceWarningText
{
    /// <summary>The ways to make disk space that also work during a membership change.</summary>
    public const string DiskAdvice =
        "To make space, delete keys, enlarge the volume, or move the node's data folder to a larger disk.";

    /// <param name="statuses">The statuses of the members that respond.</param>
    public static List<string> Describe(IReadOnlyList<NodeSnapshot> statuses, Func<NodeId, DiskUsage?> getUsage)
    {
        // FullDiskText describes the members that refuse deletes together.
        List<string> lines = [.. statuses.SelectMany(
            status => status.ResourceWarnings.Where(warning => warning != FullDiskText.FormatOwnWarning(status)))];
        var disks = statuses.Where(status => status.ResourceWarnings.Count > 0)
            .Select(status => getUsage(status.Self)).ToList();
        var isChanging = statuses.Any(status => status.Placement?.Next is not null);
        if (!isChanging && disks.Exists(disk => disk is { IsLow: true }))
        {
            lines.Add("To make disk space, you can also add members with larger disks.");
        }

        return lines;
    }
}
