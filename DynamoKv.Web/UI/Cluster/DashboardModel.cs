using DynamoKv.Web.Sessions.Monitoring;
using DynamoKv.Web.UI.Player.Health;

namespace DynamoKv.Web.UI.Cluster;

/// <summary>What the dashboard shows about one simulated or real cluster, as of the latest update.</summary>
internal sealed class DashboardModel(IReadOnlyCluster session)
{
    private const int MaxRecoveries = 3;

    private readonly SimulatedTraffic _simulatedTraffic = new(session);

    public IReadOnlyCluster Session => session;

    public ClusterJournal Journal { get; } = new(session);

    public IReadOnlyList<DashboardNode> Nodes { get; private set; } = [];

    public (HealthLevel Level, string Text) Health { get; private set; }

    public IReadOnlyList<TrafficSample> Traffic { get; private set; } = [];

    /// <summary>The outages of members. A node that has left the cluster may stay off for good.</summary>
    public IEnumerable<ClusterJournal.Outage> Outages => Journal.Outages.Where(
        outage => !Nodes.Any(node => node.View.Id == outage.Node && !node.Health.IsMember));

    /// <summary>The progress of the least advanced recoveries. Each node's details show its own.</summary>
    public IReadOnlyList<string> Recoveries =>
    [
        .. RecoveryReport.List(Nodes.Select(node => node.Status)).Where(report => report.IsRebuild || report.IsNotable)
            .OrderBy(report => report.Share).Take(MaxRecoveries).OrderBy(report => report.Node)
            .Select(report => report.Describe()),
    ];

    public void Update(SessionTick tick)
    {
        Journal.Update(tick.Head);
        Nodes = DashboardNode.List(session, tick.Head);
        foreach (var node in Nodes.Where(node => node.View.IsSilent))
        {
            Journal.ClassifySilence(node.View.Id, node.Blocker?.Kind == StopBlockerKind.SlowLink, session.Now);
        }

        var keys = AvailabilityAssessor.Assess(session, tick.Head, Nodes);
        Health = HealthSentence.Describe(session, tick.Head, Nodes, keys);
        Traffic = session.Mode == SessionMode.Live ? session.Traffic : _simulatedTraffic.Measure(tick.Playback.Now);
    }

    /// <summary>Returns how long a node has been out of service, or null if it works or the time is unknown.</summary>
    public TimeSpan? GetDowntime(DashboardNode node)
    {
        // Real members are polled only while a page is open, so the log may have noticed the outage late.
        if (session.Mode == SessionMode.Live)
        {
            return node.View.IsSilent ? node.HeartbeatAge : null;
        }

        var outage = Journal.Outages.LastOrDefault(one => one.Node == node.View.Id);
        return outage is { Until: null, IsStartKnown: true } ? session.Now - outage.From : null;
    }
}
