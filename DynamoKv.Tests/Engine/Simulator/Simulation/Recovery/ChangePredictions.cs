using DynamoKv.Engine.Node.Availability;
using DynamoKv.Engine.Node.MembershipChanges;

namespace DynamoKv.Tests.Simulation.Recovery;

/// <summary>Compares the forecast and the wait of a <see cref="ChangeTrial"/> with what then happens.</summary>
/// <remarks>The forecast comes with the command. The report is what the status says once the fault is known.</remarks>
internal sealed class ChangePredictions(SimulationRun run, ChangeClient client, List<string> problems)
{
    private static readonly TimeSpan GossipTime = TimeSpan.FromMilliseconds(750);

    private Instant _commandAt;
    private ChangeForecast? _forecast;
    private ChangeForecast? _report;

    /// <summary>True if the status has said that the change needs none of the members that are down.</summary>
    public bool PromisesFinish => _report is { Awaited.IsEmpty: true };

    /// <summary>Records the forecast for a commit or a removal, which outdates any earlier report.</summary>
    public void RecordForecast(NodeId via, NodeCommand command, ImmutableSortedSet<NodeId> down)
    {
        var known = run.Inspect(via)!.Membership;
        var change = command is NodeCommand.ForgetMember lost ? ChangeForecast.PlanRemoval(known, lost) : known.Plan;

        // A member that is cut off sees the other side as down, which is not the outage that the trial checks.
        _forecast = change is null || down.Contains(via) ? null : Predict(via, change, down);
        (_report, _commandAt) = (null, run.Now);
    }

    /// <summary>Records the wait that the status reports, and checks it against the forecast.</summary>
    /// <param name="probes">Whether to check the claims about requests too, which takes 2.8 seconds.</param>
    public void RecordReportOnce(ImmutableSortedSet<NodeId> down, bool probes)
    {
        var observers = run.Nodes.Except(down).Where(node => run.Inspect(node)!.Placement?.Next is not null);
        if (_report is not null || run.Now - _commandAt < GossipTime || observers.ToList() is not [var observer, ..])
        {
            return;
        }

        _report = Predict(observer, new([], [], []), down);
        var listed = run.Inspect(observer)!.Membership.WaitingFor;
        Require(listed.Any(down.Contains) != PromisesFinish, $"{observer} lists [{string.Join(", ", listed)}]");
        if (_forecast is not null && _forecast.Down.SequenceEqual(_report.Down))
        {
            Require(_forecast.Awaited.IsEmpty == _report.Awaited.IsEmpty, "The status contradicts the forecast");
        }

        if (probes)
        {
            CheckRequests(observer, _report);
        }
    }

    /// <summary>Checks that a finished change did not claim to wait for a member that is still down.</summary>
    public void CheckFinish(ImmutableSortedSet<NodeId> down)
    {
        var awaited = new[] { _forecast, _report }.SelectMany(prediction => prediction?.Awaited ?? []);
        foreach (var member in awaited.Select(one => one.Node).Distinct())
        {
            Require(!down.Contains(member), $"The change finished without {member}");
        }
    }

    public override string ToString() => $"Forecast: {Describe(_forecast)} Status: {Describe(_report)}";

    private void CheckRequests(NodeId via, ChangeForecast prediction)
    {
        var placement = run.Inspect(via)!.Placement!;

        // Only a missed request reveals the failure of a node that has never sent a heartbeat.
        client.Probe(via, SelectKeys("first", placement, prediction.Down));
        var (readsFail, writesFail) = client.Probe(via, SelectKeys("second", placement, prediction.Down));
        if (run.Inspect(via)!.Placement!.Epoch == placement.Epoch)
        {
            Require(readsFail == prediction.Keys.Reads.HasFailures, readsFail ? "Reads fail" : "No read fails");
            Require(writesFail || !prediction.Keys.Writes.HasFailures, "No write fails");
            Require(!writesFail || prediction.Keys.Writes.Coverage != KeyCoverage.All, "Writes fail");
        }
    }

    private ChangeForecast Predict(NodeId via, MembershipPlan change, ImmutableSortedSet<NodeId> down) =>
        ChangeForecast.Create(
            run.Inspect(via)!.Membership, change, RingFactory.With(run.Ring.Options), run.Scenario.Node,
            ProtocolProfile.Production, down);

    private void Require(bool isTrue, string problem) =>
        problems.AddRange(isTrue ? [] : [$"Wrong prediction: {problem} at {run.Now}. {this}"]);

    // Returns one key for each combination of current and future replicas. Where no replica runs, it also matters
    // whether the first fallback node is leaving.
    private static List<Key> SelectKeys(string prefix, Placement placement, ImmutableArray<NodeId> down) =>
    [
        .. Enumerable.Range(0, 500).Select(number => Key.Of($"{prefix}{number}")).DistinctBy(key =>
        {
            var group = placement.GroupOf(RingPosition.OfKey(key));
            var fallbacks = placement.Current.PreferenceListOf(key, placement.Current.Members.Length)
                .Except(group.Next).Except(down).Take(group.Primaries.All(down.Contains) ? 1 : 0);
            return string.Join(' ', group.Primaries.Concat(group.Next).Concat(fallbacks));
        }),
    ];

    private static string Describe(ChangeForecast? prediction) =>
        prediction is null ? "none." : string.Join(' ', prediction.Describe().DefaultIfEmpty("Every member is up."));
}
