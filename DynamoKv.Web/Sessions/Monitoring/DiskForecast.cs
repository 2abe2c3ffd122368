namespace DynamoKv.Web.Sessions.Monitoring;

/// <summary>Estimates the disk space of real members at the end of a planned change, and warns about it.</summary>
/// <param name="Members">The estimates for the members that the cluster has after the change, sorted by node.</param>
internal sealed record DiskForecast(ImmutableArray<DiskEstimate> Members)
{
    /// <summary>Names the disks that could fill, with advice, and the unknown ones. Empty if there are none.</summary>
    public string Warning => string.Join('\n', DescribeProblems());

    private IEnumerable<DiskEstimate> Receivers => Members.Where(member => member.IncomingBytes != 0);

    /// <summary>Returns null if nothing is planned, or in a simulation, whose disks have no size.</summary>
    public static DiskForecast? Create(IClusterMembers session, NodeSnapshot? planner, MembershipPlan? plan) =>
        session.Mode == SessionMode.Live && planner is not null && plan is not null
            ? Create(ReplicaGain.Of(planner, plan), session.GetDiskUsage)
            : null;

    public static DiskForecast Create(ImmutableArray<ReplicaGain> gains, Func<NodeId, DiskUsage?> getUsage)
    {
        var disks = gains.Select(gain => (Gain: gain, Usage: getUsage(gain.Node))).ToList();

        // Each replica implies the size of one copy of all data. The median ignores a member that is rebuilding.
        var sizes = disks.Where(disk => disk.Usage is not null && disk.Gain.Held > 0)
            .Select(disk => disk.Usage!.DataBytes / disk.Gain.Held).Order().ToList();
        double? ringBytes = sizes.Count == 0 ? null : sizes[sizes.Count / 2];
        return new(
        [
            .. from disk in disks
               where disk.Gain.Stays
               let incoming = disk.Gain.Gained > 0 ? (long?)(ringBytes * disk.Gain.Gained) : 0
               select new DiskEstimate(disk.Gain.Node, disk.Usage, incoming),
        ]);
    }

    private List<string> DescribeProblems()
    {
        List<string> lines =
        [
            .. from member in Members
               where member.CouldFill == true
               select $"The disk of {member.Node} could fill. It will receive about "
                   + $"{DiskEstimate.FormatBytes(member.IncomingBytes)}, and has "
                   + $"{DiskEstimate.FormatBytes(member.Usage!.FreeBytes)} left for new values.",
            .. Receivers.Where(member => member.CouldFill == false).Select(DescribeSharedVolume).OfType<string>()
                .Distinct(),
        ];
        if (lines.Count > 0)
        {
            lines.Add("A full disk stalls the change, and no node can join until the change has finished. "
                + ResourceWarningText.DiskAdvice);
        }

        if (Members.Where(member => member.CouldFill is null).Select(member => member.Node).ToList() is [_, ..] unknown)
        {
            lines.Add($"It is unknown whether there is enough disk space on {string.Join(", ", unknown)}. A node "
                + "reports no disk space if it is not responding or stores its data in memory.");
        }

        return lines;
    }

    private string? DescribeSharedVolume(DiskEstimate member)
    {
        var group = FindPossibleNeighbors(member);
        var (free, incoming) = (group.Min(one => one.Usage!.FreeBytes), group.Sum(one => one.IncomingBytes!.Value));
        return DiskEstimate.Fits(free, group.Sum(one => one.Usage!.DataBytes), incoming)
            ? null
            : $"If {string.Join(", ", group.Select(one => one.Node).Order())} share a volume, it could fill. Together "
                + $"they will receive about {DiskEstimate.FormatBytes(incoming)}, and "
                + $"{DiskEstimate.FormatBytes(free)} is left for new values.";
    }

    // A node in a container cannot identify its volume. But members can share one only if they report the same size,
    // and if the used part is large enough for all of their data.
    private List<DiskEstimate> FindPossibleNeighbors(DiskEstimate member)
    {
        List<DiskEstimate> group = [member];
        var own = member.Usage!;
        var dataBytes = own.DataBytes;
        foreach (var other in Receivers.Where(one => one != member).OrderByDescending(one => one.IncomingBytes))
        {
            if (other.Usage is { } usage && usage.VolumeBytes == own.VolumeBytes
                && dataBytes + usage.DataBytes <= Math.Min(own.VolumeUsedBytes, usage.VolumeUsedBytes))
            {
                group.Add(other);
                dataBytes += usage.DataBytes;
            }
        }

        return group;
    }
}
