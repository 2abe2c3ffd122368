using DynamoKv.Engine.Assignments;
using DynamoKv.Engine.Challenges;
using DynamoKv.Engine.Lessons;
using DynamoKv.Engine.Lessons.Acts;
using DynamoKv.Engine.Scenarios.Running;
using DynamoKv.Tests.Lessons;
using static DynamoKv.Tests.Assignments.SampleAssignment;

namespace DynamoKv.Tests.Assignments;

/// <summary>Tests recording and replaying a student's moves in a lesson task.</summary>
public sealed class LessonTaskReplayTests
{
    private const int Step = 2;

    private static readonly Lesson Lesson = SampleLesson.Lesson;
    private static readonly LessonAct.Ask Put = new(LessonAct.Student, OperationKind.Put, Key.Of("cart:you"));
    private static readonly NodeId NodeB = new("B");

    [Fact]
    public void The_replay_has_the_same_event_log_as_the_students_run()
    {
        LessonAct[] acts = [Put with { Kind = OperationKind.Get }, Put, Put with { Via = NodeB }];
        using var student = LessonPlayer.At(Lesson, Step);
        student.Play(acts);

        var (problem, run) = LessonTaskReplay.Judge(
            Lesson, Step, Play(Lesson, Step, acts), [], TestContext.Current.CancellationToken);

        Assert.Null(problem);
        using var replay = ScenarioRunner.CreateRun(run!, run!.Seed, new MemoryStoreFactory(), new RunOptions());
        replay.RunTo(student.Run.Steps, student.Run.Now);
        Assert.Equal(student.Run.LogHash(), replay.LogHash());
    }

    [Fact]
    public void Actions_of_the_lessons_scenario_are_not_the_students_moves()
    {
        var lesson = Edit("  settle: 0", """
              settle: 0
              by_hand:
                - { at: 0.5s, pause: { node: D } }
                - { at: 5s, resume: { node: D } }
                - { at: 50s, pause: { node: D } }
            """);

        var moves = Play(lesson, Step, [new LessonAct.Wait(TimeSpan.FromSeconds(10)), Put]);

        Assert.IsType<RequestAction>(Assert.Single(moves.Actions).Action);
        Assert.Null(Judge(lesson, moves));
    }

    [Fact]
    public void A_task_without_its_moves_is_not_solved() => Assert.Equal(
        "The moves do not complete the task.", Judge(Lesson, Play(Lesson, Step, [Put]) with { Actions = [] }));

    [Fact]
    public void Rejects_a_kind_of_move_that_the_task_does_not_allow() => AssertProblem(
        "Move 2 is of the kind 'pause'", Lesson, Play(Lesson, Step, [Put, new LessonAct.Act(new PauseAction(NodeB))]));

    [Fact]
    public void A_quorum_override_needs_the_permission_of_the_assignment_or_the_lesson()
    {
        var moves = Play(Lesson, Step, [Put with { Options = new RequestOptions(Write: 1) }]);

        AssertProblem("Move 1 is rejected", Lesson, moves);
        Assert.Null(Judge(Lesson, moves, RestrictedMove.Quorums));
        Assert.Null(Judge(Edit("key: \"cart:me\"", "key: \"cart:me\", w: 3"), moves));
    }

    [Fact]
    public void Allowing_crashes_does_not_allow_wiping_a_disk()
    {
        var lesson = Edit("allow: [get, put]", "allow: [get, put, crash]");

        Assert.Null(Judge(lesson, Crash(CrashLoss.Memory)));
        AssertProblem("Move 2 is rejected", lesson, Crash(CrashLoss.Disk));

        LessonStepAnswer.Moves Crash(CrashLoss loss) =>
            Play(lesson, Step, [Put, new LessonAct.Act(new CrashAction(NodeB, loss))]);
    }

    [Fact]
    public void Rejects_moves_that_cannot_have_happened()
    {
        var moves = Play(Lesson, Step, [Put]);
        var move = moves.Actions[0];
        var request = (RequestAction)move.Action;
        var (elsewhere, named) = (request with { Via = new NodeId("Z") }, request with { Client = "zoe" });

        AssertProblem("out of order", Lesson, moves with { Actions = [move with { At = Instant.Zero }] });
        AssertProblem("not possible", Lesson, moves with { Actions = [move with { Action = elsewhere }] });
        AssertProblem("names a client", Lesson, moves with { Actions = [move with { Action = named }] });
    }

    [Fact]
    [Limit("Replay of a lesson task")]
    public void Stops_a_task_at_its_time_and_event_limits()
    {
        var moves = Play(Lesson, Step, [Put]);
        var busy = Edit("gossip: off", "gossip: { every: 10ms }");

        AssertProblem("60 minutes", Lesson, moves with { Until = moves.Until + TimeSpan.FromHours(1) });
        AssertProblem("100,000 events", busy, new([], Instant.After(TimeSpan.FromMinutes(59)), 0));
    }

    [Fact]
    [Slow]
    public void Stops_a_task_at_its_memory_limits()
    {
        var lesson = LessonFiles.Parse(SampleLesson.Text
            .Replace("allow: [get, put]", "allow: [get, put, members]", StringComparison.Ordinal)
            .Replace("gossip: off", "gossip: { every: 1s }", StringComparison.Ordinal)).Lesson!;
        var start = Play(lesson, Step, []).Until;

        AssertProblem("10,000 tokens", lesson, Join(nodes: 2, tokens: 5_001));
        AssertProblem("memory limit", lesson, Join(nodes: 200, tokens: 50));

        LessonStepAnswer.Moves Join(int nodes, int tokens) => new(
            [.. Enumerable.Range(0, nodes).Select(index =>
                new ManualAction(start, null, new JoinAction(new NodeId($"n{index}"), tokens)))],
            start + TimeSpan.FromMinutes(50), 0);
    }

    private static Lesson Edit(string text, string replacement) =>
        LessonFiles.Parse(SampleLesson.Text.Replace(text, replacement, StringComparison.Ordinal)).Lesson!;

    private static string? Judge(Lesson lesson, LessonStepAnswer.Moves moves, params RestrictedMove[] allowed) =>
        LessonTaskReplay.Judge(lesson, Step, moves, [.. allowed], TestContext.Current.CancellationToken).Problem;

    private static void AssertProblem(string expected, Lesson lesson, LessonStepAnswer.Moves moves) =>
        Assert.Contains(expected, Judge(lesson, moves), StringComparison.Ordinal);
}
