using DynamoKv.Engine.Experiments.Conclusions;
using DynamoKv.Engine.Experiments.Impact;
using static DynamoKv.Tests.Experiments.Impact.ImpactScenario;

namespace DynamoKv.Tests.Experiments.Conclusions;

/// <summary>Tests when each note and warning appears.</summary>
[Slow]
public sealed class ConclusionTests
{
    [Fact]
    public void A_refused_command_and_a_fault_that_never_starts_are_reported_with_their_runs()
    {
        var conclusion = Run(
            "repeat: 2", "by_hand: [ { at: 1s, command: { node: A, plan: commit } } ]",
            "faults: [ { id: retire, on: { event: change.completed }, crash: { node: B } } ]").Conclude();

        Assert.Collection(
            conclusion.Warnings,
            text => Assert.StartsWith("Node A refused the command 'plan: commit' in 2 of 2 runs. No changes", text),
            text => Assert.Equal("The fault 'retire' did not start in 2 of 2 runs, because its event did not occur.", text));
    }

    [Fact]
    public void The_simulator_does_not_warn_about_the_commands_that_it_repeats_itself() => Assert.Empty(Run(
        "repeat: 1", "settle: 20s", Workload(keys: 100, "rate: { open: 60/s }, follow_membership: true"),
        "faults: [ { id: a, at: 1s, join: { node: F } }, { id: b, at: 1001ms, leave: { node: C } } ]").Conclude().Warnings);

    [Theory]
    [InlineData("", true)]
    [InlineData("for: 1s,", false)]
    public void A_crash_without_a_duration_is_said_to_end_with_a_restart(string duration, bool isRestarted) => Assert.Equal(
        isRestarted,
        Run("repeat: 1", $"faults: [ {{ id: f, at: 1s, {duration} crash: {{ node: C }} }} ]").Conclude().Notes
            .Any(note => note.StartsWith("Node C was restarted", StringComparison.Ordinal)));

    [Fact]
    public void Without_a_marked_cell_the_headline_says_what_was_not_seen() => Assert.Equal(
        "No request failed, and no lost write or stale read was seen.", Run("repeat: 2").Conclude().Text);

    [Theory]
    [InlineData("cluster.hints.enabled: [false, true]", "Hinted handoff needs sloppy quorums")]
    [InlineData("cluster.transfers.keys_per_second: [15, 100]", "The transfer rate needs a join or a leave")]
    public void A_setting_without_its_precondition_names_it(string sweep, string expected) =>
        Assert.Contains($"{expected} to make a difference.", Run(Crash, $"sweep: {{ {sweep} }}").Conclude().Notes);

    // Admission control slows the recovery down even without limited capacity.
    [Fact]
    public void A_setting_that_made_a_difference_is_not_said_to_need_another() =>
        Assert.Empty(Run(Crash, "sweep: { cluster.admission: [off, on] }").Conclude().Notes);

    [Fact]
    public void A_fault_that_is_too_short_for_a_p99_shows_its_longest_wait_although_another_has_one() => Assert.Matches(
        @"^up to (1\d\d|200) ms$",
        Run("faults: [ { id: a, at: 1s, for: 1s, crash: { node: C } }, "
            + "{ id: b, at: 2500ms, for: 200ms, pause: { node: C } } ]")
            .Conclude().Table.Rows[0][Harm.WriteLatency].Amount);

    [Fact]
    public void A_latency_that_cannot_be_compared_is_noted() => Assert.Equal(
        "The rise in write p99 and the rise in read p99 could not be measured.",
        Assert.Single(Run("faults: [ { id: f, at: 0s, link: { delay: 30ms } } ]").Conclude().Notes));

    [Fact]
    public void Harm_that_cannot_be_counted_is_noted() => Assert.Equal(
        "Stale reads could not be measured.",
        Assert.Single(Run(Workload(keys: 2, "rate: { open: 60/s }, put: { modify: add_to_set }")).Conclude().Notes));

    [Theory]
    [InlineData("put: { context: none }", true)]
    [InlineData("mix: { put: 1 }", true)]
    [InlineData("put: { context: last_read }", false)]
    [InlineData("put: { context: none }, mix: { get: 1 }", false)]
    [InlineData("put: { modify: replace }, mix: { put: 1 }", false)]
    public void Writes_without_a_context_are_noted(string fields, bool isNoted) => Assert.Equal(
        isNoted, Run("repeat: 1", Workload(keys: 2, fields)).Conclude().Notes.Contains(Conclusion.BlindWrites));

    [Theory]
    [InlineData("first", true)]
    [InlineData("second", false)]
    public void A_script_has_that_note_only_if_it_overwrites_a_key(string key, bool isNoted)
    {
        var script = "workload: { script: [ { at: 1s, id: a, client: ann, put: { key: first, value: x } }, "
            + $"{{ at: 2s, id: b, client: bob, put: {{ key: {key}, value: y, context: none }} }} ] }}";

        Assert.Equal(isNoted, Run("repeat: 1", script).Conclude().Notes.Contains(Conclusion.BlindWrites));
    }

    [Theory]
    [InlineData("network.latency: [1ms, 5ms]", 1, true)]
    [InlineData("network.latency: [1ms, 5ms]", 2, false)]
    [InlineData("settle: [1s, 2s]", 1, false)]
    public void A_difference_in_one_seed_is_noted(string sweep, int seeds, bool isNoted) => Assert.Equal(
        isNoted,
        Run($"sweep: {{ {sweep} }}", $"repeat: {seeds}", "until: 2s").Conclude().Notes.Contains(Conclusion.OneSeed));
}
