using System.ComponentModel.DataAnnotations;
using DynamoKv.Web.Live.Overload;
using DynamoKv.Web.Sessions.Links;

namespace DynamoKv.Web.Hosting.Configuration;

/// <summary>The settings in the "DynamoKv:Limits" section.</summary>
public sealed record ServerLimits
{
    public const int MaxRequestLineBytes = LinkLimits.MaxRequestLineLength;
    public const int MaxHeaderBytes = 16 * 1024;
    private const int MinDisconnectedCircuits = 100;

    public static TimeSpan HeaderTimeout { get; } = TimeSpan.FromSeconds(10);

    /// <summary>WebSocket clients of the event stream.</summary>
    [Range(1, 10_000)] public int MaxWebSocketReaders { get; init; } = 100;

    /// <summary>
    /// HTTP connections per listening socket, and as many WebSockets, which open pages use. A single client address can
    /// use all of them.
    /// </summary>
    [Range(1, 100_000)] public int MaxConnections { get; init; } = 2_500;

    /// <summary>Open pages (Blazor circuits), including disconnected ones.</summary>
    [Range(1, 10_000)] public int MaxCircuits { get; init; } = 1_500;

    /// <summary>Idle time between two lines of a batch or an import.</summary>
    [Range(0.01, 1_440)] public double BatchIdleMinutes { get; init; } = 60;

    /// <summary>
    /// Upper bound on the batch and import lines in progress per node. Each 4 KiB that a line writes or reads counts as
    /// an extra line. Other lines wait.
    /// </summary>
    [Range(128, 8_192)] public int MaxOpenBatchLines { get; init; } = 2_048;

    /// <summary>
    /// Disk buffer for decompressed batches that are received before their responses are read. When it is full or free
    /// disk space falls to 128 MiB, uploads pause until the client reads, and batches through nginx stall.
    /// </summary>
    [Range(0, 1_000_000)] public int MaxBatchSpoolMebibytes { get; init; } = 256;

    /// <summary>Client requests in a real node's queue.</summary>
    [Range(1, 1_000_000)] public int MaxWaitingRequests { get; init; } = 10_000;

    /// <summary>Messages from other nodes in a real node's queue.</summary>
    [Range(1, 1_000_000)] public int MaxWaitingMessages { get; init; } = 50_000;

    /// <summary>Outstanding requests on a real node.</summary>
    [Range(1, 1_000_000)] public int MaxOpenRequests { get; init; } = 20_000;

    /// <summary>Events after which a simulated run stops.</summary>
    [Range(1_000, 10_000_000)] public int MaxLogEntries { get; init; } = 2_000_000;

    /// <summary>Runs in the archive.</summary>
    [Range(1, 100_000)] public int MaxStoredRuns { get; init; } = 500;

    /// <summary>Total size of the runs in the archive.</summary>
    [Range(1, 1_048_576)] public int MaxStoredMebibytes { get; init; } = 1_024;

    /// <summary>How long the archive keeps a run.</summary>
    [Range(1, 3_650)] public int MaxStoredDays { get; init; } = 90;

    /// <summary>Queued experiments.</summary>
    [Range(1, 1_000)] public int MaxWaitingExperiments { get; init; } = 20;

    /// <summary>Experiments whose results are retained.</summary>
    [Range(1, 10_000)] public int MaxKeptExperiments { get; init; } = 200;

    /// <summary>Runs per experiment.</summary>
    [Range(1, 1_000_000)] public int MaxExperimentParts { get; init; } = 20_000;

    /// <summary>Concurrent classes, not counting idle classes.</summary>
    [Range(1, 1_000)] public int MaxClasses { get; init; } = 10;

    /// <summary>Students per class.</summary>
    [Range(1, 1_000)] public int MaxClassMembers { get; init; } = 300;

    /// <summary>Student runs per class.</summary>
    [Range(1, 1_000)] public int MaxClassRuns { get; init; } = 600;

    /// <summary>
    /// Time without activity after which a class is idle or unattended. It keeps its code and results, but its
    /// presented run can close.
    /// </summary>
    [Range(0.1, 1_440)] public double ClassIdleMinutes { get; init; } = 60;

    /// <summary>How long a class and its results are kept after the last change.</summary>
    [Range(1, 3_650)] public int ClassRetentionDays { get; init; } = 14;

    /// <summary>
    /// The disconnected pages that wait for their browsers, as when a hall's network fails. They count as open pages,
    /// so they must leave capacity for the browsers that return.
    /// </summary>
    internal int MaxDisconnectedCircuits => Math.Max(MinDisconnectedCircuits, MaxCircuits / 3);

    internal TimeSpan BatchIdleTimeout => TimeSpan.FromMinutes(BatchIdleMinutes);
    internal long BatchSpoolBytes => (long)MaxBatchSpoolMebibytes << 20;

    // The node's own queue rejects any excess, so the limiter must not start more than that queue holds.
    internal WorkBounds WorkBounds =>
        new(Math.Min(MaxOpenRequests, MaxWaitingRequests), MaxOpenBatchLines, MaxWaitingRequests);
}
