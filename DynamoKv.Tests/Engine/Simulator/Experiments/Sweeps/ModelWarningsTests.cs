using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Tests.Experiments.Timelines;

namespace DynamoKv.Tests.Experiments.Sweeps;

/// <summary>Tests that misleading results get a warning, which the named keyword removes, and clear names.</summary>
public sealed class ModelWarningsTests
{
    private const string Header = "dynamokv: 1\nname: warned\nuntil: 3s\nsettle: 2s\n";
    private const string Isolation = "for: 9s, partition: { shape: isolate, node: E }";

    [Fact]
    public void Latency_that_is_mostly_client_queueing_names_the_affected_cell()
    {
        var cells = TimelineTests.Run(Header + """
            network: { latency: 10ms }
            workload: { clients: 2, rate: { open: 80/s } }
            sweep: { workload.clients: [2, 200, auto] }
            """).Cells;

        Assert.Equal([true, false, false], cells.Select(cell => cell.Warnings.Contains(ModelWarnings.ClientQueues)));
        var warning = Assert.Single(ModelWarnings.Describe(cells));
        Assert.Contains("with clients = 2 ", warning, StringComparison.Ordinal);
        Assert.Contains("workload.clients: auto", warning, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("time: 10ms", "2s", true)]
    [InlineData("time: 10ms, background: 10ms", "2s", false)]
    [InlineData("time: 10ms", "10ms", false)]
    public void Free_recovery_is_reported_only_if_it_would_have_taken_long(string service, string outage, bool isWarned)
    {
        var cell = TimelineTests.Run(Header + $$"""
            cluster: { service: { {{service}} }, hints: { replay_every: 100ms } }
            workload: { clients: auto, rate: { open: 50/s }, keys: { count: 1000 }, mix: { put: 1 } }
            faults: [ { id: out, at: 100ms, for: {{outage}}, crash: { node: C } } ]
            """).Cells[0];

        Assert.Equal(isWarned, cell.Warnings.Contains(ModelWarnings.FreeRecovery));
    }

    [Theory]
    [InlineData("", 3, 2, true)]
    [InlineData(", placement: per_seed", 3, 2, false)]
    [InlineData("", 2, 2, false)]
    [InlineData("", 3, 1, false)]
    public void One_placement_is_reported_only_if_it_narrows_an_interval(string keys, int w, int seeds, bool isWarned)
    {
        var cell = TimelineTests.Run(Header + $$"""
            cluster: { quorum: { n: 3, r: 1, w: {{w}}, sloppy: false }, timeout: 50ms, coordinator: entry_node }
            workload: { clients: auto, rate: { open: 100/s }, keys: { count: 20{{keys}} }, mix: { put: 1 } }
            faults: [ { id: out, at: 0s, crash: { node: B } } ]
            repeat: {{seeds}}
            """).Cells[0];

        Assert.Equal(isWarned, cell.Warnings.Contains(ModelWarnings.SharedPlacement));
    }

    [Theory]
    [InlineData("max: 3, policy: timeouts", Isolation, true)]
    [InlineData("max: 0, policy: timeouts", Isolation, false)]
    [InlineData("max: 3, policy: dotnet_client", Isolation, false)]
    [InlineData("max: 3", "for: 400ms, pause: { node: E }", false)]
    public void Refusals_are_reported_only_if_the_policy_does_not_retry_them(string retry, string fault, bool isWarned)
    {
        var cell = TimelineTests.Run($$"""
            dynamokv: 1
            name: warned
            until: 10s
            settle: 2s
            cluster: { profile: production, quorum: { sloppy: false } }
            workload: { clients: auto, rate: { open: 20/s }, retry: { {{retry}} } }
            faults: [ { id: out, at: 1s, {{fault}} } ]
            """).Cells[0];

        Assert.Equal(isWarned, cell.Warnings.Contains(ModelWarnings.UnretriedRefusals));
    }

    [Theory]
    [InlineData("faults.s.slow.by", "by = 1", "slow.by = 1")]
    [InlineData("cluster.quorum.r cluster.quorum.w", "r = 1, w = 1", "r = 1, w = 1")]
    [InlineData("cluster.hints.enabled", "enabled = 1", "hints.enabled = 1")]
    [InlineData(
        "cluster.hints.enabled cluster.anti_entropy.enabled", "hints.enabled = 1, anti_entropy.enabled = 1",
        "hints.enabled = 1, anti_entropy.enabled = 1")]
    public void A_cell_keeps_its_released_key_and_has_an_unambiguous_label(string paths, string key, string label)
    {
        ImmutableArray<(string, string)> values = [.. paths.Split(' ').Select(path => (path, "1"))];

        Assert.Equal((key, label), (SweepNames.FormatKey(values), SweepNames.FormatLabel(values)));
    }
}
