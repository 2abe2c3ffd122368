namespace DynamoKv.Engine.Node.Availability;

/// <summary>Words a <see cref="RingAvailability"/> for an operator.</summary>
internal static class AvailabilityText
{
    /// <summary>Returns one clause for each kind of request that fails or may fail, with its cause.</summary>
    /// <param name="includesDoubts">False to omit the requests that are not certain to fail.</param>
    public static IEnumerable<string> DescribeFailures(RingAvailability keys, bool includesDoubts)
    {
        var (reads, writes) = (keys.Reads, keys.Writes);
        (RingOutlook Outlook, string Verb)[] kinds = (reads.Coverage, reads.Cause) == (writes.Coverage, writes.Cause)
            ? [(reads, "read or written")]
            : [(reads, "read"), (writes, "written")];
        return
            from kind in kinds
            where includesDoubts ? kind.Outlook.Coverage != KeyCoverage.All : kind.Outlook.HasFailures
            let subject = kind.Outlook.Coverage switch
            {
                KeyCoverage.None => "no key can be",
                KeyCoverage.NotAll => "some keys cannot be",
                _ => "some keys may fail to be",
            }
            select $"{subject} {kind.Verb}, because {DescribeCause(kind.Outlook.Cause, keys)}";
    }

    /// <summary>Returns the clause that follows "because".</summary>
    public static string DescribeCause(OutlookCause cause, RingAvailability keys)
    {
        string?[] clauses =
        [
            cause.LacksReplicas ? "too few replicas are reachable" : null,
            Name(NodeLimits.FullDisk, "the disk of {0} is full", "the disks of {0} are full"),
            Name(NodeLimits.HintLimit, "{0} has reached a limit of hints", "{0} have reached a limit of hints"),
            cause.Limits.HasFlag(NodeLimits.Leaving) ? "a leaving member stores no hints" : null,
            Name(NodeLimits.Rebuilding, "{0} is rebuilding", "{0} are rebuilding"),
            Name(NodeLimits.Auditing, "{0} is checking its data", "{0} are checking their data"),
            Name(NodeLimits.Unaware, "{0} has not detected every outage", "{0} have not detected every outage"),
            cause.Limits.HasFlag(NodeLimits.Unreliable) ? "a broken link or an injected fault affects a member" : null,
        ];
        return string.Join(" and ", clauses.OfType<string>());

        string? Name(NodeLimits limit, string one, string several)
        {
            NodeId[] nodes = [.. keys.Nodes.Keys.Where(node => (keys.Nodes[node] & cause.Limits).HasFlag(limit))];
            var template = nodes.Length == 1 ? one : several;
            return nodes is []
                ? null
                : string.Format(CultureInfo.InvariantCulture, template, string.Join(", ", nodes));
        }
    }
}
