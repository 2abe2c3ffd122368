using DynamoKv.Engine.Experiments.Impact;
using DynamoKv.Engine.Experiments.Plans;
using DynamoKv.Engine.Experiments.Timelines;
using DynamoKv.Engine.Experiments.Timelines.ByNode;
using DynamoKv.Engine.Scenarios;

namespace DynamoKv.Web.UI.Experiments.Page.Results;

/// <summary>Writes the sentences below a chart by node.</summary>
internal static class NodeChartWording
{
    /// <summary>Returns the sentence about all runs of a row, or null if they show that no node stands out.</summary>
    public static string? Summarize(SweepCellReport row, MetricDefinition metric)
    {
        var runs = row.Timeline.NodeRuns;
        if (runs.Length == row.Runs && runs.Length < NodeHotSpot.MinRuns)
        {
            return TextTemplate.Format(NodeChartText.FewRuns, NodeHotSpot.MinRuns);
        }

        if (runs.Length < row.Runs || NodeHotSpot.Find(runs, metric) is not { } spot)
        {
            return null;
        }

        var (subject, noun) = GetWords(metric);
        var (low, high) = (FormatAmount(spot.Low), FormatAmount(spot.High));
        var range = low == high ? low : TextTemplate.Format(NodeChartText.Range, low, high);
        var amount = spot.IsRatio
            ? TextTemplate.Format(NodeChartText.Ratio, range, DescribePeriod(row.Timeline), noun)
            : TextTemplate.Format(NodeChartText.Value, range, DescribePeriod(row.Timeline));
        var template = spot.Nodes.Length == 1 ? NodeChartText.Named
            : spot.Nodes.Length > 1 ? NodeChartText.NamedSeveral
            : spot.Moves ? NodeChartText.Moving
            : NodeChartText.Unnamed;
        return TextTemplate.Format(
            template, runs.Length, CountedNoun.Format(runs.Length, "run"), subject, amount, NameNodes(spot.Nodes, row));

        string FormatAmount(double value) => spot.IsRatio
            ? TextTemplate.Format("{0:0.#}", value)
            : ImpactNumbers.Format(metric.Unit, value);
    }

    /// <summary>Says at which node a failure is counted. Null for other metrics.</summary>
    public static string? GetNote(MetricDefinition metric) =>
        metric == NodeMetricCatalog.FailedRequests ? NodeChartText.FailureNote
        : metric == NodeMetricCatalog.FailedReplicaRequests ? NodeChartText.ReplicaFailureNote
        : null;

    /// <summary>Explains why a run has no values for a metric.</summary>
    public static string ExplainAbsence(ScenarioFile cell, MetricDefinition metric) =>
        NodeMetricCatalog.NeedsCapacity(metric) && cell.Cluster.Service is null
            ? NodeChartText.Unlimited
            : NodeChartText.NotRecorded;

    private static string NameNodes(ImmutableArray<string> nodes, SweepCellReport row)
    {
        if (nodes.Length < 2)
        {
            return string.Concat(nodes);
        }

        var names = CaptionFormat.JoinWithAnd([.. nodes.Select(node => new NodeId(node))]);
        var rack = row.Impact?.Cell.File.Cluster.Racks
            .FirstOrDefault(one => one.Value.Select(node => node.Value).ToHashSet().SetEquals(nodes)).Name;
        return rack is null ? names : TextTemplate.Format(NodeChartText.FillRack, names, rack);
    }

    private static string DescribePeriod(CellTimeline timeline)
    {
        var periods = timeline.NodeRuns.Select(run => run.Periods[run.GetComparedPeriod()].Period).Distinct().ToList();
        var faults = timeline.Faults.Length == 1 ? NodeChartText.OneFault : NodeChartText.SeveralFaults;
        return periods switch
        {
            [RunPeriod.During] => " " + TextTemplate.Format(NodeChartText.During, faults),
            [RunPeriod.After] => " " + TextTemplate.Format(NodeChartText.After, faults),
            _ => "",
        };
    }

    private static (string Subject, string Noun) GetWords(MetricDefinition metric) => metric switch
    {
        _ when metric == NodeMetricCatalog.TimeBusy => (NodeChartText.Busiest, NodeChartText.Time),
        _ when metric == NodeMetricCatalog.QueueLength => (NodeChartText.LongestQueue, NodeChartText.QueueLength),
        _ when metric == NodeMetricCatalog.Hints => (NodeChartText.MostHints, NodeChartText.Hints),
        _ when metric == NodeMetricCatalog.FailedRequests => (NodeChartText.MostFailures, NodeChartText.FailureRate),
        _ when metric == NodeMetricCatalog.FailedReplicaRequests =>
            (NodeChartText.MostReplicaFailures, NodeChartText.FailureRate),
        _ when metric == NodeMetricCatalog.ReplicaResponseTime =>
            (NodeChartText.SlowestReplica, NodeChartText.ResponseTime),
        _ when metric == NodeMetricCatalog.CoordinatedRequests =>
            (NodeChartText.BusiestCoordinator, NodeChartText.Requests),
        _ => (NodeChartText.BusiestReplica, NodeChartText.Requests),
    };
}
