using System.ComponentModel;
using DynamoKv.Engine.Node.WallClocks;

namespace DynamoKv.Web.Api.Cluster;

/// <summary>The clock skew that a real node measures.</summary>
[Description(
    "offset_seconds shows how far each peer's clock is ahead of this node's clock. An offset is null if the peer is "
    + "down or has not been measured yet. skew_seconds is the largest absolute offset, or null "
    + "if every offset is null. reaping_suspended is true while the skew exceeds max_skew_seconds, and for one grace "
    + "period after this node's clock jumps forward by more than that limit.")]
internal sealed record ClockInfo(
    double? SkewSeconds, double MaxSkewSeconds, bool ReapingSuspended,
    IReadOnlyDictionary<string, double?> OffsetSeconds)
{
    public static ClockInfo? From(ClockStatus? status) => status is null ? null : new(
        status.Peers.IsEmpty ? 0 : status.Peers.Max(clock => clock.Offset?.Duration().TotalSeconds),
        ClockMonitor.MaxSkew.TotalSeconds, status.IsReapingSuspended,
        status.Peers.ToDictionary(clock => clock.Peer.Value, clock => clock.Offset?.TotalSeconds));
}
