using DynamoKv.Engine.Experiments.Impact;
using static DynamoKv.Tests.Experiments.Impact.ImpactScenario;

namespace DynamoKv.Tests.Experiments.Impact;

/// <summary>Tests that other rows, harmless faults, longer runs and longer faults do not dilute a row's harm.</summary>
[Slow]
public sealed class PeriodPropertyTests
{
    private const string Strict = "n: 3, r: 2, w: 2";
    private const string Split = "partition: { groups: [[A, B, C], [D, E]] }";

    private static readonly Harm[] Shares = [Harm.FailedWrites, Harm.FailedReads, Harm.StaleReads];

    // Throughout the run, from the middle of the harm, briefly within it, just after it, and repeatedly.
    private static readonly string[] HarmlessTimes =
    [
        "at: 0s", "at: 1500ms", "at: 1200ms, for: 100ms", "at: 2010ms, for: 100ms",
        "every: 400ms, between: [0s, 4s], for: 200ms",
    ];

    public static TheoryData<string, string> Scenarios => new()
    {
        { "n: 3, r: 1, w: 3", "at: 1s, crash: { node: C }" },
        { Strict, "at: 1s, crash: { node: all }" },
        { Strict, $"at: 1s, {Split}" },
        { Strict, "at: 0s, crash: { node: [A, B] }" },
        { Strict, "at: 1s, pause: { node: [A, B] }" },
        { Strict, $"every: 1400ms, between: [0s, 3s], {Split}" },
        { Strict, "on: { event: request.entered, nth: 60 }, crash: { node: [A, B, C] }" },
        { "n: 3, r: 3, w: 3", "at: 500ms, in_turn: 500ms, crash: { node: [A, B] }" },
        { "n: 1, r: 1, w: 1", "at: 1s, crash: { node: C, lose: disk }" },
        { "n: 3, r: 1, w: 1", $"at: 1s, {Split}" },
    };

    [Theory]
    [MemberData(nameof(Scenarios))]
    public void A_row_does_not_depend_on_the_other_rows(string quorum, string fault)
    {
        var alone = RunRow(quorum, fault);
        var compared = RunRow(quorum, fault, sweep: "sweep: { faults.f.for: [1s, 200ms, 1300ms] }");

        Assert.Equal(Describe(alone), Describe(compared));

        static List<(string?, double?, double?)> Describe(ImpactRow row) =>
            [.. row.Values.Select(value => (value.Amount, value.Value, value.PerRun))];
    }

    [Theory]
    [MemberData(nameof(Scenarios))]
    public void A_harmless_fault_does_not_lower_a_share_beyond_its_confidence_interval(string quorum, string fault)
    {
        var alone = RunRow(quorum, fault);
        Assert.Contains(Shares, harm => alone[harm].Interval!.Value.Low > 0.01);

        foreach (var time in HarmlessTimes)
        {
            var row = RunRow(quorum, fault, $", {{ id: skew, {time}, clock: {{ node: E, offset: 1ms }} }}");

            Assert.All(Shares, harm => Assert.InRange(row[harm].Value!.Value, alone[harm].Interval!.Value.Low, 1));
        }
    }

    [Theory]
    [InlineData("faults: [ { id: f, at: 1s, join: { node: F } } ]", "")]
    [InlineData("faults: [ { id: f, at: 1s, leave: { node: C } } ]", "")]
    [InlineData("faults: [ { id: f, at: 1s, crash: { node: C } } ]", "")]
    [InlineData("faults: [ { id: f, at: 500ms, for: 1s, crash: { node: C, lose: disk } } ]", "")]
    [InlineData("faults: [ { id: f, on: { event: request.entered, nth: 60 }, for: 500ms, pause: { node: C } } ]", "")]
    [InlineData("", ", changes: [ { at: 500ms, to: 900/s }, { at: 1500ms, to: 60/s } ]")]
    public void A_longer_run_does_not_lower_a_value_from_a_piece_that_the_shorter_run_completed(string faults, string changes)
    {
        var rows = Run(
            Cluster("n: 3, r: 1, w: 2", "service: { time: 4ms, background: 8ms }"), faults, "repeat: 2", "settle: 0s",
            Workload(keys: 20, $"rate: {{ open: 60/s{changes} }}"), "sweep: { until: [8s, 18s, 40s] }")
            .Reports.Select(cell => cell.Impact!).ToList();

        var pairs =
            (from pair in rows.Zip(rows.Skip(1))
             from harm in ImpactColumns.OverTime
             let shorter = pair.First[harm]
             where shorter is { Value: > 0, Period.Piece: > 0 }
             where pair.First.Impact!.Find(shorter.Period, shorter.LastPiece)!.Estimates.Until < pair.First.Cell.File.Until.TotalSeconds
             select (Shorter: shorter, Longer: pair.Second[harm])).ToList();

        Assert.NotEmpty(pairs);
        Assert.All(pairs, pair => Assert.True(
            pair.Longer.Value >= pair.Shorter.Value, $"{pair.Shorter.Harm}: {pair.Shorter.Amount}, then {pair.Longer.Amount}"));
    }

    // Stale reads are left out, because the end of a fault causes some: a node returns with old data.
    [Theory]
    [InlineData(Split)]
    [InlineData("pause: { node: [A, B] }")]
    [InlineData("crash: { node: [A, B, C] }")]
    public void A_longer_fault_does_not_lower_a_value_from_a_piece_that_the_shorter_fault_completed(string fault)
    {
        var rows = Run(
            "cluster: { profile: production, ring: { tokens: 16 } }", "repeat: 2", "until: 37s", "settle: 0s",
            Workload(keys: 100, "rate: { open: 30/s }"), $"faults: [ {{ id: f, at: 1s, for: 5s, {fault} }} ]",
            "sweep: { faults.f.for: [5s, 15s, 35s] }").Reports.Select(cell => cell.Impact!).ToList();

        var pairs =
            (from pair in rows.Zip(rows.Skip(1))
             from harm in ImpactColumns.OverTime.Remove(Harm.StaleReads)
             where pair.First[harm] is { IsMarked: true, Period.HasFault: true }
             select (Shorter: pair.First[harm], Longer: pair.Second[harm])).ToList();

        // The end of the shorter fault changes the outcome of the requests that are then in flight.
        Assert.NotEmpty(pairs);
        Assert.All(pairs, pair => Assert.True(
            pair.Longer.Value >= 0.9 * pair.Shorter.Value,
            $"{pair.Shorter.Harm}: {pair.Shorter.Amount}, then {pair.Longer.Amount}"));
    }

    private static ImpactRow RunRow(string quorum, string fault, string otherFault = "", string sweep = "") => Run(
        Cluster(quorum), Workload(keys: 100), "until: 4s", "settle: 0s", sweep,
        $"faults: [ {{ id: f, for: 1s, {fault} }}{otherFault} ]").Reports[0].Impact!;
}
