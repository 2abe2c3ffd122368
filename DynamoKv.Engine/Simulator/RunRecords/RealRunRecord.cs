using System.Text.Json.Serialization;

namespace DynamoKv.Engine.RunRecords;

/// <summary>Describes how well a run on real processes kept its schedule.</summary>
/// <param name="SendLagP99Ms">The 99th percentile of how late the clients sent their requests.</param>
/// <param name="FaultLagMs">The longest time by which a fault took effect late.</param>
/// <param name="LongestStallMs">The longest time by which a periodic timer in the driver fired late.</param>
/// <param name="CpuShare">The share of the machine's CPU time that was in use, or null if it is unknown.</param>
internal sealed record RealRunRecord(double SendLagP99Ms, double FaultLagMs, double LongestStallMs, double? CpuShare)
{
    /// <summary>Whether the machine was too slow to keep the schedule, so that the run is not a result.</summary>
    public bool Overloaded => OverloadedBecause is not null;

    /// <summary>The sentences that name the exceeded thresholds, or null if the run kept its schedule.</summary>
    public string? OverloadedBecause { get; init; }

    /// <summary>Whether Ctrl+C or an error ended the run early. See <see cref="RunRecord.StoppedBecause"/>.</summary>
    public bool Interrupted { get; init; }

    /// <summary>Whether the run completed on schedule, and therefore ran the scenario as it is written.</summary>
    [JsonIgnore]
    public bool IsValid => !Overloaded && !Interrupted;
}
