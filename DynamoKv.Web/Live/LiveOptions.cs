using DynamoKv.Web.Live.Overload;
using DynamoKv.Web.Sessions.Hosting;

namespace DynamoKv.Web.Live;

/// <summary>Settings and limits for the live view of a real cluster.</summary>
public sealed record LiveOptions
{
    /// <summary>The cluster name that users must type to confirm changes made from the UI.</summary>
    public string ClusterName { get; init; } = "dynamokv";

    /// <summary>The address shown until this member's membership record has one. Empty if unknown.</summary>
    public string Address { get; init; } = "";

    /// <summary>The token count in this member's own settings, or null if they specify none.</summary>
    public int? Tokens { get; init; }

    /// <summary>The rack in this member's own settings, or null if they specify none.</summary>
    public string? Rack { get; init; }

    /// <summary>The build information that this member reports, or null if there is none.</summary>
    public BuildInfo? Build { get; init; } = BuildInfo.Current;

    /// <summary>The path of this member's database, or null if data is kept in memory.</summary>
    public string? DataPath { get; init; }

    /// <summary>The event log's size limit. The oldest entries are discarded 1,000 at a time.</summary>
    public int MaxLogEntries { get; init; } = 20_000;

    /// <summary>The display limit on rows per node and on hints per target node. The newest are kept.</summary>
    public int MaxRowsShown { get; init; } = 1_000;

    /// <summary>The number of rows loaded from each member when a user opens the live view.</summary>
    public int InitialRowCount { get; init; } = 100;

    /// <summary>The maximum number of unread trace events per subscriber. Overflow drops the oldest event.</summary>
    public int MaxQueuedTraceEvents { get; init; } = 10_000;

    public int MaxTraceSubscribers { get; init; } = 32;

    /// <summary>How often received events are appended to the log. The log lags by two intervals.</summary>
    public TimeSpan TickInterval { get; init; } = TimeSpan.FromMilliseconds(100);

    /// <summary>How often members are polled for their status while the live view is open.</summary>
    public TimeSpan PollInterval { get; init; } = TimeSpan.FromSeconds(1);

    /// <summary>How long a snapshot is reused, so that concurrent readers share one poll of the members.</summary>
    public TimeSpan SnapshotMaxAge { get; init; } = TimeSpan.FromMilliseconds(200);

    /// <summary>How long a status query waits for members that responded to the previous poll.</summary>
    public TimeSpan MemberWaitTimeout { get; init; } = TimeSpan.FromMilliseconds(400);

    /// <summary>
    /// How long status queries skip an unresponsive member, even if gossip reports it as up. Must exceed
    /// <see cref="PollInterval"/> plus <see cref="RequestTimeout"/> so that an open view does not wait for the member
    /// again.
    /// </summary>
    public TimeSpan UnresponsiveSkipTime { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>How long a member has to respond before it is considered unresponsive.</summary>
    public TimeSpan RequestTimeout { get; init; } = TimeSpan.FromSeconds(2);

    /// <summary>
    /// How long a listing or an export waits for a response that it needs from a running member. It is shorter than
    /// the client's timeout for an attempt, so that the client can receive the error.
    /// </summary>
    public TimeSpan ScanTimeout { get; init; } = TimeSpan.FromSeconds(8);

    public TimeSpan CommandTimeout { get; init; } = TimeSpan.FromSeconds(20);

    /// <summary>The upper bounds on the client work that this member starts.</summary>
    internal WorkBounds WorkBounds { get; init; } = new();
}
