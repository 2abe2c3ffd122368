using DynamoKv.Engine.Simulation;
using DynamoKv.Engine.Simulation.Clients;
using DynamoKv.Web.Sessions.Access;
using DynamoKv.Web.Sessions.Simulation;
using DynamoKv.Web.UI.Views;

namespace DynamoKv.Web.UI.Player.Playback;

/// <summary>Derives the values of the controls from a run's recorded actions, so that they follow the cursor.</summary>
internal sealed class LabSettingsReader(IClusterSession session)
{
    private readonly double _baseLatency = session.Scenario?.Network.Options.Latency.Median.TotalMilliseconds ?? 0;
    private readonly List<Intervention> _changes = [];
    private int _readCount;

    private double? InitialRate => session.Scenario?.Background?.OperationsPerSecond
        ?? (session.Scenario?.Workload is { Clients: > 0 } load ? (load.Pace as ClientPace.Open)?.PerSecond : 0);

    /// <summary>Returns the time of the last change of the request rate up to the cursor, if any.</summary>
    public Instant? FindLoadChange(ViewerState state) =>
        ReadChanges(state).LastOrDefault(change => change.Action is LoadAction)?.At;

    public LabSettings Read(ViewerState state)
    {
        var applied = ReadChanges(state).Select(change => change.Action).ToArray();
        var placement = session.PlacementAt(state.Cursor);

        // A viewer who follows the run lags behind it, but must not be offered a second change during the first.
        var quorums = state.IsAtHead ? session.PlacementAt(long.MaxValue) : placement;
        return new LabSettings(
            (placement.Next ?? placement.Current).Members.Length,
            quorums.NextQuorum,
            session.Options.Handoff is { IsSloppy: true },
            _baseLatency, applied.OfType<LoadAction>().LastOrDefault()?.Rate ?? InitialRate,
            applied.OfType<LinkAction>().LastOrDefault(link => state.Snapshot.Faults.ContainsKey(link.Fault)
                && LabSettings.IsNetworkFault(link)))
        {
            OutgoingQuorum = quorums.NextQuorum == quorums.Quorum ? null : quorums.Quorum,
            BandwidthFault = applied.OfType<LinkAction>().LastOrDefault(link => link.Receiver is not null
                && state.Snapshot.Faults.ContainsKey(link.Fault)
                && link.Fault.StartsWith(LabSettings.BandwidthFaultName, StringComparison.Ordinal)),
            Profile = session.Scenario?.Cluster.Profile ?? ProtocolProfile.Production,
        };
    }

    private IEnumerable<Intervention> ReadChanges(ViewerState state)
    {
        var added = (AuthorizedRun.Unwrap(session) as SimulationSession)?.ReadInterventions(_readCount) ?? [];
        _readCount += added.Length;
        _changes.AddRange(added.Where(change =>
            change.Action is LoadAction or LinkAction { Sender: null, Receiver: null } or LinkAction { Bandwidth: not null }));
        return _changes.Where(change => state.IsAtHead || change.At <= state.Now);
    }
}
