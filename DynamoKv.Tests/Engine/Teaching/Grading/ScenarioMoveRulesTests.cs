using System.Runtime.CompilerServices;
using DynamoKv.Engine.Challenges;
using DynamoKv.Engine.Simulation.Planning;
using static DynamoKv.Tests.Grading.GradingSamples;

namespace DynamoKv.Tests.Grading;

/// <summary>Tests every route to a restricted move, through each of the three sections.</summary>
public sealed class ScenarioMoveRulesTests
{
    private const string Step = "workload.script";

    [Theory]
    [InlineData("quorums", Step, "get: { key: cart, r: 2 }")]
    [InlineData("quorums", Step, "get: { key: cart, n: 1 }")]
    [InlineData("quorums", Step, "get: { key: cart, pr: 1 }")]
    [InlineData("quorums", Step, "get: { key: cart, sloppy: true }")]
    [InlineData("quorums", Step, "get: { key: cart, notfound_ok: false }")]
    [InlineData("quorums", Step, "get: { key: cart, basic_quorum: true }")]
    [InlineData("quorums", Step, "delete: { key: cart, pw: 1 }")]
    [InlineData("quorums", "by_hand", "put: { key: cart, value: x, via: A, w: 2 }")]
    [InlineData("quorums", "by_hand", "command: { node: A, stage_quorum: { n: 2, r: 1, w: 1 } }")]
    [InlineData("membership", "faults", "at: 1s, join: { node: D }")]
    [InlineData("membership", "faults", "every: 400ms, between: [1s, 2s], leave: { node: 'random(1)' }")]
    [InlineData("membership", "by_hand", "start: { node: D }")]
    [InlineData("membership", "by_hand", "join: { node: D }")]
    [InlineData("membership", "by_hand", "leave: { node: B }")]
    [InlineData("membership", "by_hand", "fault: { id: f, join: { node: D } }")]
    [InlineData("membership", "by_hand", "fault: { id: f, leave: { node: B } }")]
    [InlineData("membership", "by_hand", "command: { node: A, stage_join: { node: D } }")]
    [InlineData("membership", "by_hand", "command: { node: A, stage_leave: B }")]
    [InlineData("membership", "by_hand", "command: { node: A, forget: { node: B } }")]
    [InlineData("disks", "faults", "at: 1s, for: 1ms, in_turn: 1ms, crash: { node: all, lose: disk }")]
    [InlineData("disks", "faults", "on: { event: versions.stored }, crash: { node: event.node, lose: disk }")]
    [InlineData("disks", "faults", "at: 1s, disk: { node: A, bitflip: { keys: 1 } }")]
    [InlineData("disks", "by_hand", "crash: { node: A, lose: disk }")]
    [InlineData("disks", "by_hand", "disk: { node: A, bitflip: cart }")]
    [InlineData("disks", "by_hand", "fault: { id: f, crash: { node: 'random(1)', lose: disk } }")]
    [InlineData("disks", "by_hand", "fault: { id: f, disk: { node: A, bitflip: { key: cart } } }")]
    public async Task A_restricted_move_is_rejected_unless_it_is_allowed(string kind, string section, string move)
    {
        var needed = Enum.Parse<RestrictedMove>(kind, ignoreCase: true);
        var others = Enum.GetValues<RestrictedMove>().Where(other => other != needed).ToArray();

        var rejected = await CreateGrader(Puzzle, others).GradeAsync(Submit(section, move));
        var accepted = await CreateGrader(Puzzle, needed).GradeAsync(Submit(section, move));

        Assert.False(rejected.IsSolved);
        Assert.Matches($@"^Rejected: .* The move \{{ .+ \}} in '{section}' .*--allow {kind}\.", rejected.Reason);
        Assert.Single(accepted.Replays);
    }

    [Theory]
    [InlineData(Step, "get: { key: cart, n: 3, r: 1, sloppy: false, timeout: 50ms }")]
    [InlineData("by_hand", "put: { key: cart, value: x, via: A, w: 1, only_if_unchanged: true }")]
    [InlineData("by_hand", "crash: { node: A }")]
    [InlineData("by_hand", "command: { node: A, exchange_with: B }")]
    [InlineData("faults", "at: 1s, disk: { node: A, full: true }")]
    public async Task An_ordinary_move_is_accepted(string section, string move) =>
        Assert.Single((await CreateGrader().GradeAsync(Submit(section, move))).Replays);

    [Fact]
    public async Task Committing_a_change_that_the_teacher_staged_is_rejected()
    {
        var grader = CreateGrader(Submit("by_hand", "command: { node: A, stage_leave: C }") + Goal);

        var grade = await grader.GradeAsync(Submit("by_hand", "command: { node: A, plan: commit }"));

        Assert.Matches("^Rejected: .*plan: commit", grade.Reason);
    }

    [Fact]
    public void Every_kind_of_move_is_classified_and_an_unknown_kind_is_an_error()
    {
        // These only wrap a move of another kind.
        Type[] wrappers =
            [typeof(RequestAction), typeof(CommandAction), typeof(PlanFaultAction), typeof(PlannedAction.Do)];

        Assert.All(CreateAll<ScenarioAction>(), move => RestrictedMoves.Of(move));
        Assert.All(CreateAll<PlannedAction>(), move => RestrictedMoves.Of(move));
        Assert.All(CreateAll<NodeCommand>(), move => RestrictedMoves.Of(move));

        T[] CreateAll<T>() =>
        [
            .. typeof(T).Assembly.GetTypes().Except(wrappers)
                .Where(type => type.IsSubclassOf(typeof(T)) && !type.IsAbstract)
                .Select(RuntimeHelpers.GetUninitializedObject).Cast<T>(),
        ];
    }

    [Theory]
    [InlineData("faults", "at: 1s, join: { node: D, tokens: 10001 }")]
    [InlineData("by_hand", "fault: { id: f, join: { node: D, tokens: 10001 } }")]
    [InlineData("by_hand", "command: { node: A, stage_join: { node: D, tokens: 10001 } }")]
    public async Task Moves_that_add_too_many_tokens_are_rejected(string section, string move) => Assert.Equal(
        "Rejected: The moves add more than 10,000 tokens to the ring.",
        (await CreateGrader(Puzzle, RestrictedMove.Membership).GradeAsync(Submit(section, move))).Reason);

    [Fact]
    public async Task A_step_cannot_discard_the_quorum_of_the_workload()
    {
        var grader = CreateGrader(Setup + Goal + "workload: { clients: 1, request: { r: 3 } }");

        var grade = await grader.GradeAsync(Submit(Step, "get: { key: cart, timeout: 1s }"));

        Assert.Contains("--allow quorums", grade.Reason, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Only_the_unchanged_restricted_moves_of_the_teacher_are_accepted()
    {
        var wipe = Submit("faults", "at: 1500ms, crash: { node: B, lose: disk }");
        var grader = CreateGrader(wipe + Goal);

        Assert.Single((await grader.GradeAsync(wipe)).Replays);
        var edited = await grader.GradeAsync(wipe.Replace("node: B", "node: C", StringComparison.Ordinal));
        Assert.StartsWith("Rejected: ", edited.Reason, StringComparison.Ordinal);
    }

    private static string Submit(string section, string move) => Setup + section switch
    {
        Step => $"workload: {{ script: [{{ at: 1s, id: s, client: cem, {move} }}] }}\n",
        "faults" => $"faults: [{{ id: f, {move} }}]\n",
        _ => $"by_hand: [{{ at: 1s, {move} }}]\n",
    };
}
