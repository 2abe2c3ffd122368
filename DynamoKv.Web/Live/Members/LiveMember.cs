using DynamoKv.Web.Sessions.Hosting;
using DynamoKv.Web.Sessions.Monitoring;

namespace DynamoKv.Web.Live.Members;

/// <summary>The live session's view of one cluster member. Guarded by the session's lock.</summary>
internal sealed class LiveMember(IMemberClient client)
{
    private long _slowLinksRequestedAt = long.MinValue;

    public IMemberClient Client => client;

    public NodeId Node => client.Node;

    /// <summary>The member's snapshot from the last poll, or null if the member did not respond.</summary>
    public NodeSnapshot? Snapshot { get; set; }

    /// <summary>The member's last reported client address, or empty if none was reported.</summary>
    public string Address { get; set; } = "";

    /// <summary>The member's build information, or null if the member did not report it or is unresponsive.</summary>
    public BuildInfo? Build { get; set; }

    /// <summary>The resource usage of the member's process, or null if it is not currently reported.</summary>
    public ProcessLoad? ProcessLoad { get; set; }

    /// <summary>The member's disk space, or null if it is not currently reported.</summary>
    public DiskUsage? Disk { get; set; }

    /// <inheritdoc cref="IClusterMembers.GetSlowLinks"/>
    public IReadOnlyList<SlowLink> SlowLinks { get; private set; } = [];

    /// <summary>True if the member's disk was full when it last responded. A failed poll does not reset it.</summary>
    public bool WasDiskFull { get; set; }

    /// <summary>True if the member's process reported in the last poll that its node has stopped.</summary>
    public bool IsStopped { get; set; }

    public FullDiskOutage Outage => Snapshot is not null || !WasDiskFull ? FullDiskOutage.None
        : IsStopped ? FullDiskOutage.StoppedAndFull
        : FullDiskOutage.WasFull;

    /// <summary>The member's counters from the last poll, or null if the member did not respond.</summary>
    public MemberCounters? Counters { get; set; }

    public Instant? LastResponseAt { get; set; }

    public Instant? LastFailedPollAt { get; set; }

    /// <summary>The member's incarnation at the last poll, or null if unknown.</summary>
    public long? PolledIncarnation { get; set; }

    /// <summary>How far the member's clock is ahead of the local clock. Subtracted from its timestamps.</summary>
    public TimeSpan ClockOffset => ClockEstimate?.Offset ?? TimeSpan.Zero;

    /// <summary>The current poll task. No poll is in flight if the task is null or completed.</summary>
    public Task? PollTask { get; set; }

    /// <summary>The number of polls started. Only the result of the latest poll is applied.</summary>
    public long PollCount { get; set; }

    public WorldEvent.OfLive? LastStatusEvent { get; set; }

    public ClockOffsetEstimate? ClockEstimate { get; set; }

    /// <summary>The round-trip time of the last response, or null if no remote response has arrived.</summary>
    public TimeSpan? RoundTripTime { get; set; }

    public bool IsTraceConnected { get; set; }

    /// <summary>True if the member's rows have been logged since its trace stream connected.</summary>
    public bool HasLoggedRows { get; set; }

    /// <summary>True if the loss of the member's trace stream has been logged.</summary>
    public bool IsTraceLost { get; set; }

    public long LogEntryCount { get; set; }

    /// <summary>True if the member responded to the previous poll, so status queries wait briefly for it.</summary>
    public bool ShouldAwaitResponse => Snapshot is not null || LastStatusEvent is null;

    /// <summary>Keeps a report's slow links, unless the response to a later request has arrived first.</summary>
    public void RecordSlowLinks(MemberReport report, long requestedAt)
    {
        if (requestedAt >= _slowLinksRequestedAt)
        {
            (SlowLinks, _slowLinksRequestedAt) = (report.SlowLinks ?? [], requestedAt);
        }
    }
}
