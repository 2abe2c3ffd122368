// Checks that docs/reference/measures.md defines every metric that the program reports.
using DynamoKv.Engine.Experiments.Timelines;
using DynamoKv.Engine.Experiments.Timelines.ByNode;
using DynamoKv.Web.Cli.Run;

namespace DynamoKv.Tests.Documents;

public sealed class MetricListTests
{
    private static readonly HashSet<string> DocumentedMetrics =
    [
        .. File.ReadAllLines(Repository.GetPath("docs/reference/measures.md"))
            .SkipWhile(line => line != "## Metrics").TakeWhile(line => line != "## Confidence intervals")
            .Where(line => line.StartsWith("| ", StringComparison.Ordinal)).Skip(1).Select(line => line.Split('|')[1])
            .SelectMany(names => names.Split(", ").Append(names)).Select(name => name.Trim().Trim('`')),
    ];

    [Fact]
    public void Every_metric_is_documented() =>
        ProblemAssert.None(MetricCatalog.All.Select(metric => metric.Word).Except(DocumentedMetrics));

    [Fact]
    public void Every_metric_by_node_is_documented() => ProblemAssert.None(
        NodeMetricCatalog.All.Select(metric => metric.Word["by_node_".Length..]).Except(DocumentedMetrics));

    [Fact]
    public void Every_column_by_node_is_documented() => Assert.All(NodeMetricCatalog.All, metric => Assert.Contains(
        $"| `{NodeMetricCatalog.GetColumn(metric)}` |",
        File.ReadAllText(Repository.GetPath("docs/reference/measures.md")), StringComparison.Ordinal));

    [Fact]
    public void Every_run_metric_column_is_documented()
    {
        string[] columns = [.. RunTable.ToCsv([], new RunSweeps([], new PooledRuns([]))).Trim().Split(',')];
        string[] metrics = [.. columns.SkipWhile(column => column != "done").TakeWhile(column => column != "virtual_seconds"), "attempts"];
        Assert.True(metrics.Length > 10 && columns.Contains("attempts"));
        ProblemAssert.None(metrics.Where(column => !DocumentedMetrics.Contains(column)));
    }
}
