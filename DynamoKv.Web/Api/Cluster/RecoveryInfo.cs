using System.ComponentModel;
using DynamoKv.Web.Sessions.Monitoring;

namespace DynamoKv.Web.Api.Cluster;

/// <summary>The progress of a member's rebuild or catch-up.</summary>
[Description(
    "The kind is rebuilding or catching_up. remaining_keys and share, which is from 0 to 1, are estimates, and are "
    + "null until the member knows a total. seconds_left is also null while no keys arrive. The rates are recent "
    + "averages. A member that runs 0.13.0 reports no progress, and appears only in stop_blockers.")]
internal sealed record RecoveryInfo(
    string Node, string Kind, long CopiedKeys, long? RemainingKeys, double? Share, double KeysPerSecond,
    double BytesPerSecond, double? SecondsLeft, double SecondsWithoutProgress, string Message)
{
    /// <summary>Returns the members' recoveries, sorted by member, or null if there are none.</summary>
    public static IReadOnlyList<RecoveryInfo>? List(IEnumerable<NodeSnapshot?> members) =>
        RecoveryReport.List(members).OrderBy(report => report.Node).Select(From).ToList() is [_, ..] all ? all : null;

    private static RecoveryInfo From(RecoveryReport report) => new(
        report.Node.Value, report.Kind, report.Progress.CopiedKeys, report.Progress.RemainingKeys, report.Share,
        report.Progress.KeysPerSecond, report.Progress.BytesPerSecond, report.TimeLeft?.TotalSeconds,
        report.Progress.SinceLastProgress.TotalSeconds, report.Describe());
}
