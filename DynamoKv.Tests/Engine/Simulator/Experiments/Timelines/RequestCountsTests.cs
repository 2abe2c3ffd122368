// Tests how the recorder counts unsuccessful requests and their causes.
using System.Text.Json;
using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Experiments.Timelines;
using DynamoKv.Engine.Scenarios.Running;
using static DynamoKv.Tests.Scenarios.Running.WorkloadRuns;

namespace DynamoKv.Tests.Experiments.Timelines;

public sealed class RequestCountsTests
{
    private const string Sets = "put: { modify: add_to_set }";

    [Theory]
    [InlineData(nameof(FailureCause.TooFewReplicas), "timeout: 1s", Sets, "crash: { node: all }")]
    [InlineData(nameof(FailureCause.Timeout), "timeout: 5s", "retry: { max: 0, timeout: 1ms }", null)]
    [InlineData(nameof(FailureCause.Timeout), "timeout: 20ms", "", "slow: { node: all, by: 50ms }")]
    [InlineData(nameof(FailureCause.Overload), "service: { time: 200ms, queue: 1 }", "", null)]
    [InlineData(nameof(FailureCause.SiblingLimit), "max_siblings: 1", "keys: { count: 1 }\n  " + Sets, null)]
    public void Unsuccessful_writes_are_counted_by_cause(string cause, string cluster, string workload, string? fault)
    {
        var history = Run(cluster, workload, fault);

        var slice = Assert.Single(TimelineRecorder.RecordIntervals(history, [0, 2_000_000]));

        var (figures, writes) = (RunMetrics.Of(history), slice.WriteRequests);
        Assert.Equal((figures.Failed + figures.Unknown, 0), (writes.Failed, slice.ReadRequests.Total));
        Assert.True(writes[Enum.Parse<FailureCause>(cause)] > writes.Failed / 2, writes.ToString());
        Assert.Equal(writes, JsonSerializer.Deserialize<RunSlice>(JsonSerializer.Serialize(slice))!.WriteRequests);
    }

    [Fact]
    public void The_elements_of_a_set_are_not_counted_as_siblings()
    {
        var file = ReadFile(
            $"until: 1s\nworkload: {{ clients: 1, rate: {{ open: 50/s }}, keys: {{ count: 1 }}, {Sets} }}");

        Assert.Equal(1, RunMetrics.Of(ScenarioRunner.RunToEnd(file, 1).History).MostSiblings);
    }

    [Fact]
    public void A_pool_has_no_failure_rate_if_an_older_version_stored_one_of_its_runs()
    {
        var older = new RunSlice(0, 1, PackedLatencies.Empty, PackedLatencies.Empty) { Operations = 4 };
        var pool = new SlicePool();

        pool.Add(older with { WriteRequests = new RequestCounts { Total = 4, Timeout = 1 } });
        Assert.Equal(0.25, pool.Estimate()[MetricCatalog.FailedWrites]!.Value);
        pool.Add(older);
        Assert.Null(pool.Estimate()[MetricCatalog.FailedWrites]);
    }

    private static History Run(string cluster, string workload, string? fault) => ScenarioRunner.RunToEnd(ReadFile($$"""
        until: 1s
        settle: 1s
        cluster: { {{cluster}} }
        workload:
          clients: auto
          rate: { open: 200/s }
          mix: { put: 1 }
          {{workload}}
        faults: [{{(fault is null ? "" : $"{{ id: fault, at: 0s, for: 1s, {fault} }}")}}]
        """), 1).History;
}
