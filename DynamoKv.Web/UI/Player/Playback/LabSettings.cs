using DynamoKv.Engine.Simulation;

namespace DynamoKv.Web.UI.Player.Playback;

/// <summary>The values of the Lab's controls at the displayed moment.</summary>
/// <param name="BaseLatency">The scenario's median message latency, in milliseconds.</param>
/// <param name="Rate">Generated requests per second, or null if each client waits for its last response.</param>
/// <param name="NetworkFault">The active fault that the latency control added, if any.</param>
internal sealed record LabSettings(
    int NodeCount, Quorum Quorum, bool IsSloppy, double BaseLatency, double? Rate, LinkAction? NetworkFault)
{
    public const string NetworkFaultName = "network", BandwidthFaultName = "bandwidth";

    /// <summary>The quorum that the cluster is leaving for <see cref="Quorum"/>, or null if none.</summary>
    public Quorum? OutgoingQuorum { get; init; }

    /// <summary>The active fault with which the latency control limits what a node receives, if any.</summary>
    public LinkAction? BandwidthFault { get; init; }

    public ProtocolProfile Profile { get; init; } = ProtocolProfile.Plain;

    public double AddedDelay => NetworkFault?.Delay.Median.TotalMilliseconds ?? 0;

    public double Loss => NetworkFault?.Loss ?? 0;

    /// <summary>Returns true if the action injects a fault of the latency control.</summary>
    public static bool IsNetworkFault(ScenarioAction action) =>
        action is LinkAction link && link.Fault.StartsWith(NetworkFaultName, StringComparison.Ordinal);
}
