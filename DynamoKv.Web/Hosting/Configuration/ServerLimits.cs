using System.ComponentModel.DataAnnotations;

namespace DynamoKv.Web.Hosting.Configuration;

/// <summary>The settings in the "DynamoKv:Limits" section. docs/reference/limits.md describes each limit.</summary>
public sealed record ServerLimits
{
    public const int MaxRequestLineBytes = 4 * 1024;
    public const int MaxHeaderBytes = 16 * 1024;
    public static TimeSpan HeaderTimeout { get; } = TimeSpan.FromSeconds(10);

    [Range(1, 10_000)] public int MaxWebSocketReaders { get; init; } = 100;
    [Range(1, 100_000)] public int MaxConnections { get; init; } = 1_000;
    [Range(1, 10_000)] public int MaxCircuits { get; init; } = 400;
    [Range(0.01, 1_440)] public double BatchIdleMinutes { get; init; } = 60;
    [Range(128, 8_192)] public int MaxOpenBatchLines { get; init; } = 2_048;
    [Range(0, 1_000_000)] public int MaxBatchSpoolMebibytes { get; init; } = 256;
    [Range(1, 1_000_000)] public int MaxWaitingRequests { get; init; } = 10_000;
    [Range(1, 1_000_000)] public int MaxWaitingMessages { get; init; } = 50_000;
    [Range(1, 1_000_000)] public int MaxOpenRequests { get; init; } = 20_000;
    [Range(1_000, 10_000_000)] public int MaxLogEntries { get; init; } = 2_000_000;
    [Range(1, 100_000)] public int MaxStoredRuns { get; init; } = 500;
    [Range(1, 1_048_576)] public int MaxStoredMebibytes { get; init; } = 1_024;
    [Range(1, 3_650)] public int MaxStoredDays { get; init; } = 90;
    [Range(1, 1_000)] public int MaxWaitingExperiments { get; init; } = 20;
    [Range(1, 10_000)] public int MaxKeptExperiments { get; init; } = 200;
    [Range(1, 1_000_000)] public int MaxExperimentParts { get; init; } = 20_000;
    [Range(1, 1_000)] public int MaxClasses { get; init; } = 10;
    [Range(1, 1_000)] public int MaxClassMembers { get; init; } = 120;
    [Range(1, 1_000)] public int MaxClassRuns { get; init; } = 240;
    [Range(0.1, 1_440)] public double ClassIdleMinutes { get; init; } = 60;
    [Range(1, 3_650)] public int ClassRetentionDays { get; init; } = 14;

    internal TimeSpan BatchIdleTimeout => TimeSpan.FromMinutes(BatchIdleMinutes);
    internal long BatchSpoolBytes => (long)MaxBatchSpoolMebibytes << 20;
}
