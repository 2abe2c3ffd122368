using DynamoKv.Web.Live.Overload;

namespace DynamoKv.Web.Live.Members;

/// <summary>Collects the subjects of the local node's warnings for its report.</summary>
internal static class LocalWarningKinds
{
    public static NodeWarningKinds Find(
        WorkLimiter limiter, IPeerHealth? peers, IEnumerable<IResourceMonitor>? resources)
    {
        var kinds = (peers?.WarningKinds ?? NodeWarningKinds.None)
            | (limiter.Status.IsRefusing ? NodeWarningKinds.Overload : NodeWarningKinds.None);
        return (resources ?? []).Where(monitor => monitor.GetWarnings().Any())
            .Aggregate(kinds, (all, monitor) => all | monitor.Kind);
    }
}
