// Tests that the Cluster tab, the Lab and the checkers agree on a simulation's traffic.
using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Tests.Experiments.Statistics;
using DynamoKv.Web.UI.Cluster;
using DynamoKv.Web.UI.Player.Playback;
using static DynamoKv.Tests.Scenarios.Running.WorkloadRuns;

namespace DynamoKv.Tests.UI.Cluster;

public sealed class SimulatedTrafficTests : ComponentTestBase
{
    [Slow]
    [Theory]
    [InlineData(10)]
    [InlineData(100)] // The Cluster tab skips the start of a long run.
    public void The_Cluster_tab_and_the_Lab_show_the_same_p99_with_strict_W_3_and_one_crash(int crashSecond)
    {
        var run = Harness.Runs.Create(ReadFile($$"""
            until: 120s
            cluster: { nodes: 5, quorum: { n: 3, r: 2, w: 3, sloppy: false } }
            network: { latency: { dist: exponential, mean: 5ms } }
            workload: { clients: auto, rate: { open: 20/s }, put: { modify: replace } }
            faults: [{ id: down, at: {{crashSecond}}s, for: 15s, crash: { node: B } }]
            """), seed: 1);
        var (traffic, meter) = (new SimulatedTraffic(run), new TrafficMeter());
        for (var second = crashSecond + 2; second <= crashSecond + 12; second += 2)
        {
            var now = Instant.After(TimeSpan.FromSeconds(second));
            run.Controls!.AdvanceTo(now, TestContext.Current.CancellationToken);
            var waits = HistoryReader.Read(run.ReadLog(1, (int)run.LastEvent)).Operations
                .Where(one => now - one.DoneBy?.Returned < TimeSpan.FromSeconds(TrafficMeter.Seconds))
                .Select(one => one.Wait!.Value);

            var samples = traffic.Measure(now).TakeLast(TrafficMeter.Seconds / 2).ToArray();
            var (lab, _) = meter.Measure(run, run.LastEvent, now);

            Assert.Equal(TestHistograms.Create(waits).Quantile(0.99), lab.P99);
            Assert.Equal(lab.P99, samples[^1].P99Milliseconds);
            Assert.Equal(lab.Rate, samples.Average(sample => sample.ReadsPerSecond + sample.WritesPerSecond));
            Assert.Equal(lab.Errors, samples.Sum(sample => 2 * sample.ErrorsPerSecond));
            Assert.NotEqual(0, lab.Errors);
        }
    }
}
