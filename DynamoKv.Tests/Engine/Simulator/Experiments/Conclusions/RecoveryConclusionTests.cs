using DynamoKv.Engine.Experiments.Conclusions;
using DynamoKv.Engine.Experiments.Impact;
using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Engine.Scenarios;

namespace DynamoKv.Tests.Experiments.Conclusions;

/// <summary>Tests what a conclusion says about the reach of each fault, and about rebuilds and transfers.</summary>
public sealed class RecoveryConclusionTests
{
    private const string LostDisk = "faults: [{ id: f, at: 1s, for: 1s, crash: { node: C, lose: disk } }]";

    public static TheoryData<string> Faults =>
    [
        "for: 1s, crash: { node: A }", "for: 1s, pause: { node: A }", "for: 1s, partition: { groups: [[A], [B, C, D]] }",
        "for: 1s, partition: { shape: bridge }", "for: 1s, cut: { from: A, to: B }", "for: 1s, link: { delay: 5ms }",
        "for: 1s, link: { to: A, bandwidth: 1Mbit/s }", "for: 1s, disk: { node: A, slow: 1ms }",
        "for: 1s, disk: { node: A, full: true }", "for: 1s, disk: { node: A, fail_commit: true }",
        "for: 1s, slow: { node: A, by: 1ms }", "for: 1s, clock: { node: A, offset: 1s }",
        "for: 1s, rollback: { node: A }", "disk: { node: A, bitflip: { keys: 1 } }", "join: { node: E }",
        "leave: { node: A }", "for: 1s, cut: { from: clients, to: A }",
    ];

    [Theory]
    [MemberData(nameof(Faults))]
    public void A_fault_leaves_the_target_untested_only_if_no_request_meets_it(string fault)
    {
        var (late, timely) = (RunFaultAt("3s", fault), RunFaultAt("1s", fault));

        Assert.Equal("The target was not tested.", late.Headline);
        Assert.Contains(late.Findings, line => line.StartsWith("No request was sent during the fault 'f'", StringComparison.Ordinal));
        Assert.StartsWith("Fault 'f', per run: no request during it", Assert.Single(late.FaultLines), StringComparison.Ordinal);
        Assert.NotEqual(TargetOutcome.Untested, timely.Table.Rows[0].Target!.Outcome);
        Assert.Empty(timely.UntestedFaults);
    }

    [Theory]
    [InlineData("crash: { node: A }", true, false)]
    [InlineData("pause: { node: A }", false, true)]
    [InlineData("partition: { groups: [[A], [B, C, D]] }", true, false)]
    [InlineData("link: { delay: 5ms }", false, true)]
    [InlineData("link: { loss: 50% }", true, false)]
    [InlineData("link: { to: A, bandwidth: 1Mbit/s }", false, true)]
    [InlineData("clock: { node: A, offset: 1s }", false, false)]
    public void A_fault_counts_its_requests_and_the_messages_that_it_affects(string fault, bool drops, bool delays)
    {
        var effect = Assert.Single(RunFaultAt("500ms", $"for: 1s, {fault}").Table.Rows[0].Impact!.FaultEffects!.Value);

        Assert.InRange(effect.Requests, 25, 80);
        Assert.Equal((drops, delays), (effect.DroppedMessages > 0, effect.DelayedMessages > 0));
    }

    [Fact]
    public void A_fault_that_is_over_before_the_clients_start_is_untested_although_a_later_one_is_not()
    {
        var conclusion = Run("""
            workload: { clients: auto, rate: { open: 50/s }, start: 3s }
            faults:
              - { id: early, at: 500ms, for: 500ms, pause: { node: A } }
              - { id: late, at: 4s, for: 500ms, pause: { node: B } }
            """);

        Assert.Equal(["early"], conclusion.Table.Rows[0].Impact!.UntestedFaults);
    }

    [Fact]
    public void The_headline_compares_rebuilds_whose_time_follows_the_bandwidth()
    {
        var conclusion = Run($$"""
            workload: { clients: auto, rate: { open: 5/s }, mix: { get: 1 }, put: { value_bytes: 10000 } }
            {{LostDisk}}
            sweep: { network.bandwidth: [4Mbit/s, 1Gbit/s] }
            """);

        var slow = conclusion.Table.Rows[0].Impact!.BulkCopies!;
        Assert.Equal(100, slow.Mean(copy => copy.Keys));
        Assert.InRange(slow.Mean(copy => copy.Bytes) / slow.Seconds, 250_000, 500_000);
        Assert.Matches(@"4 Mbit/s, the rebuild takes [\d.]+ s \(100 keys, 1 MB, [\d.]+ Mbit/s\), against", conclusion.Headline);
    }

    [Fact]
    public void A_transfer_ends_with_its_last_row()
    {
        var conclusion = Run("""
            workload: { clients: auto, rate: { open: 5/s } }
            faults: [{ id: f, at: 1s, join: { node: D } }]
            """);

        var copies = conclusion.Table.Rows[0].Impact!.BulkCopies!;
        Assert.Equal((false, 0), (copies.IsRebuild, copies.UnfinishedRuns));
        Assert.InRange(copies.Mean(copy => copy.Keys), 50, 100);
        Assert.Contains(conclusion.Findings, line => line.StartsWith("The transfer takes", StringComparison.Ordinal));
    }

    [Fact]
    public void Rows_whose_worst_periods_are_alike_are_compared_after_the_fault()
    {
        var conclusion = Run("""
            workload: { clients: auto, rate: { open: 100/s }, mix: { get: 1 } }
            faults:
              - { id: outage, at: 1s, for: 1s, crash: { node: all } }
              - { id: f, at: 3s, for: 2s, link: { loss: 1% } }
            repeat: 3
            sweep: { faults.f.link.loss: [0, 0.5] }
            """);

        Assert.Matches(@"During the fault 'f', with 50% loss, [\d.]+% of reads fail, against 0%", conclusion.Text);
        Assert.DoesNotContain("no column differs", conclusion.Text, StringComparison.OrdinalIgnoreCase);
    }

    [Theory]
    [InlineData("dotnet_client", true)]
    [InlineData("timeouts", false)]
    public void A_note_says_if_the_client_never_repeats_the_writes_that_timed_out(string policy, bool hasNote)
    {
        var conclusion = Run($$"""
            workload: { clients: auto, rate: { open: 20/s }, mix: { put: 1 }, retry: { policy: {{policy}}, max: 1 } }
            faults: [{ id: f, at: 1s, for: 4s, link: { delay: 2s } }]
            """);

        Assert.True(conclusion.Table.Rows[0][Harm.FailedWrites].IsMarked);
        Assert.Equal(hasNote, conclusion.Notes.Contains(Conclusion.UnretriedTimeouts));
    }

    private static Conclusion RunFaultAt(string time, string fault) => Run(
        $$"""
        workload: { clients: auto, rate: { open: 50/s }, stop: 2s, keys: { count: 10 } }
        faults: [{ id: f, at: {{time}}, {{fault}} }]
        target: { success: 1% }
        """,
        nodes: 4);

    private static Conclusion Run(string fields, int nodes = 3) => SweepResults.Run(
        ScenarioReader.Require($"dynamokv: 2\nname: t\nuntil: 6s\nsettle: 4s\ncluster: {{ nodes: {nodes} }}\n{fields}"),
        TestContext.Current.CancellationToken).Conclude();
}
