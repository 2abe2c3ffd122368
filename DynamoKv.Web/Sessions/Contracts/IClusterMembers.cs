using DynamoKv.Web.Sessions.Hosting;
using DynamoKv.Web.Sessions.Monitoring;
using DynamoKv.Web.Sessions.Queries;

namespace DynamoKv.Web.Sessions.Contracts;

/// <summary>The current status of each node in a cluster. Thread-safe.</summary>
public interface IClusterMembers : IClusterState
{
    /// <summary>This server's member, whose perspective views show by default. Null in a simulation.</summary>
    NodeId? Self => null;

    /// <summary>A real cluster's recent traffic, oldest first. A new sample replaces the list.</summary>
    IReadOnlyList<TrafficSample> Traffic => [];

    /// <summary>Refreshes the cached status of the nodes. Waits only briefly for an unresponsive node.</summary>
    Task RefreshAsync(CancellationToken cancellation);

    /// <summary>The status that a node reports about itself, or null if the node is down or unknown.</summary>
    NodeSnapshot? GetNodeStatus(NodeId node);

    /// <summary>Requests a node's status, bypassing any cache. Returns null if the node does not respond.</summary>
    Task<NodeSnapshot?> QueryNodeStatusAsync(NodeId node, CancellationToken cancellation) => Task.FromResult(
        Current.Head.Nodes.GetValueOrDefault(node)?.Condition == NodeCondition.Up ? GetNodeStatus(node) : null);

    /// <summary>A node's network address, or an empty string if it is unknown.</summary>
    string GetAddress(NodeId node);

    NodeActivity GetActivity(NodeId node);

    /// <summary>Returns a node's estimated clock offset, or null if unknown. Simulated times are exact.</summary>
    ClockOffsetEstimate? GetClockOffset(NodeId node) => ClockOffsetEstimate.Local;

    /// <summary>
    /// Returns the latency of a member's last response, or null if the member is not polled or has never responded.
    /// </summary>
    TimeSpan? GetRoundTripTime(NodeId node) => null;

    /// <summary>Returns a node's build information, or null if the node does not report it.</summary>
    BuildInfo? GetBuildInfo(NodeId node) => null;

    /// <summary>Returns a node's resource usage, or null if the node is simulated or does not report it.</summary>
    ProcessLoad? GetProcessLoad(NodeId node) => null;

    /// <summary>Returns the disk space of a member or a planned member, or null if it is not reported.</summary>
    DiskUsage? GetDiskUsage(NodeId node) => null;

    /// <summary>Returns a real node's slow outgoing links, from the latest status that was polled or queried.</summary>
    IReadOnlyList<SlowLink> GetSlowLinks(NodeId node) => [];

    /// <summary>Returns a warning if a planned member did not respond when this server last contacted it.</summary>
    string? GetJoinWarning(NodeId node) => null;

    /// <summary>Returns what is known about the disk of a member that does not report its status.</summary>
    FullDiskOutage GetFullDiskOutage(NodeId node) => FullDiskOutage.None;
}
