using DynamoKv.Engine.Grading;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Running;
using DynamoKv.Tests.Scenarios;
using static DynamoKv.Tests.Grading.GradingSamples;

namespace DynamoKv.Tests.Grading;

/// <summary>Tests what is taken from a submitted scenario, and when the scenario counts as solved.</summary>
public sealed class ScenarioGraderTests
{
    private const string StartingPosition = Puzzle + """
        faults: [{ id: late, at: 1500ms, pause: { node: B } }]
        by_hand:
          - { at: 50ms, put: { key: other, value: x, via: B, w: 3 } }
          - { at: 1800ms, get: { key: other, via: A } }

        """;

    [Fact]
    public async Task An_export_that_ends_early_is_solved_and_keeps_the_whole_starting_position()
    {
        var file = ScenarioReader.Require(StartingPosition);
        using var run = new SimulationRun(file.ToScenario(), new MemoryStoreFactory());
        run.RunUntil(Instant.After(TimeSpan.FromMilliseconds(100)));
        run.Apply(new CutAction("cut", new NodeId("A"), [new NodeId("C")]));
        var export = SavedScenario.Of(file, run);

        var grade = await CreateGrader(StartingPosition).GradeAsync(ScenarioWriter.Write(export));

        Assert.Empty(export.Faults);
        Assert.NotNull(export.ManualActions[0].AfterStep);
        Assert.Equal((true, 1, "Solved with 1 move."), (grade.IsSolved, grade.Points, grade.Reason));
        var graded = Assert.Single(grade.Replays).Scenario;
        Assert.Equal(
            (file.Until, 1, 2, 3),
            (graded.Until, graded.Faults.Length, graded.Workload!.Script.Length, graded.ManualActions.Length));
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public void The_graded_run_repeats_the_events_that_the_student_saw(ulong seed)
    {
        var file = ScenarioReader.Require(StartingPosition) with { Until = TimeSpan.FromHours(1) };
        using var run = new SimulationRun(file.ToScenario(), new MemoryStoreFactory());
        RandomManualActions.ApplyTo(run, seed, attempts: 25);
        var export = ScenarioReader.Require(ScenarioWriter.Write(SavedScenario.Of(file, run)));

        var merged = new MergedScenario(file, ScenarioMoves.Of(export), ScenarioMoves.Of(file).Lines.ToHashSet());

        using var replay = new SimulationRun(merged.File.ToScenario(), new MemoryStoreFactory());
        replay.RunTo(run.Steps, run.Now);
        Assert.NotEmpty(merged.Added.ByHand);
        Assert.Equal(run.LogHash(), replay.LogHash());
    }

    [Theory]
    [InlineData("expect: fail", "expect: pass", "assert")]
    [InlineData("until: 2s", "until: 2s\nnetwork: { loss: 100% }", "network")]
    [InlineData("until: 2s", "until: 2s\nseed: 7", "seed")]
    [InlineData("n: 3", "n: 2", "cluster")]
    [InlineData("  script:", "  request: { n: 1 }\n  script:", "workload")]
    public async Task Changes_outside_the_moves_are_ignored(string original, string edited, string field)
    {
        var grade = await CreateGrader().GradeAsync(Puzzle.Replace(original, edited, StringComparison.Ordinal));

        Assert.Equal((false, 0), (grade.IsSolved, grade.Points));
        Assert.Contains($"changes to '{field}' were ignored", grade.Reason, StringComparison.Ordinal);
        Assert.Equal(
            ScenarioWriter.Write(ScenarioReader.Require(Puzzle)), ScenarioWriter.Write(grade.Replays[0].Scenario));
    }

    [Fact]
    public async Task A_renamed_scenario_is_graded_and_its_name_is_reported()
    {
        var grade = await CreateGrader().GradeAsync(
            Solution.Replace("name: stale", "name: Zoë Li", StringComparison.Ordinal));

        Assert.True(grade.IsSolved);
        Assert.Contains("named 'Zoë Li'", grade.Reason, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Deleting_a_fault_of_the_starting_position_has_no_effect()
    {
        const string MustStayFresh = Setup + Script + "assert: [{ id: fresh, kind: stale_reads }]\n";

        var grade = await CreateGrader(MustStayFresh + Partition).GradeAsync(MustStayFresh);

        Assert.StartsWith("Assertion 'fresh' (stale_reads) must pass", grade.Reason, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_edited_step_runs_in_addition_to_the_original()
    {
        var grade = await CreateGrader().GradeAsync(Setup + """
            workload:
              script:
                - { at: 600ms, id: w1, client: cem, via: B, put: { key: cart, value: eggs } }
                - { after: w1.ok, id: mine, client: cem, delete: { key: cart, context: w1.context } }
            """);

        var script = grade.Replays[0].Scenario.Workload!.Script;
        Assert.Equal(["w1-2", "mine", "w1", "r1"], script.Select(step => step.Id));
        Assert.Matches(@"after: w1-2\.ok.*w1-2\.context", script[1].ToScenarioLine());
        Assert.Contains("w1 as w1-2", grade.Reason, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_sample_solution_is_replaced_by_the_submitted_moves()
    {
        var grader = CreateGrader(Solution);

        Assert.Contains("sample solution (3 moves)", Assert.Single(grader.Notes), StringComparison.Ordinal);
        Assert.False((await grader.GradeAsync(Puzzle)).IsSolved);
        Assert.True((await grader.GradeAsync(Solution)).IsSolved);
        var withoutMoves = (await grader.GradeAsync(Setup)).Replays[0].Scenario;
        Assert.Null(ScenarioReader.Require(ScenarioWriter.Write(withoutMoves)).Workload);
    }

    [Fact]
    public async Task A_restricted_move_of_the_sample_solution_is_accepted_only_unchanged()
    {
        const string Sample = Solution + "by_hand: [{ at: 1500ms, get: { key: cart, via: A, r: 2 } }]";
        var grader = CreateGrader(Sample);

        Assert.Matches("^Warning: .*--allow quorums", grader.Notes[^1]);
        Assert.True((await grader.GradeAsync(Sample)).IsSolved);
        var edited = await grader.GradeAsync(Sample.Replace("1500ms", "1600ms", StringComparison.Ordinal));
        Assert.StartsWith("Rejected: ", edited.Reason, StringComparison.Ordinal);
    }

    [Fact]
    public void Warns_if_the_assignment_is_solved_without_moves()
    {
        var grader = CreateGrader(Setup + "workload: { clients: 1 }\nassert: [{ id: up, kind: availability }]");

        Assert.Matches("^Warning: .*solved without any moves", grader.Notes[0]);
    }

    [Theory]
    [InlineData("")]
    [InlineData("assert: [{ id: fresh, kind: stale_reads, expect: any }]")]
    public void An_assignment_without_a_goal_is_an_error(string assertions) => Assert.Matches(
        "no goal", Assert.Throws<GradingException>(() => CreateGrader(Setup + assertions)).Message);

    [Theory]
    [InlineData("stale_reads, expect: fail", "")]
    [InlineData("stale_reads", "")]
    [InlineData("availability", "")]
    [InlineData("availability, expect: fail", "")]
    [InlineData("latency", "")]
    [InlineData("converged", "")]
    [InlineData("hints_drained, by: 2s", "")]
    [InlineData("stale_reads", "get")]
    [InlineData("linearizable", "get")]
    [InlineData("siblings", "get")]
    [InlineData("no_lost_acked_writes", "get")]
    [InlineData("stale_reads", "delete")]
    public async Task An_assertion_with_nothing_to_check_is_not_met(string kind, string request)
    {
        var moves = request.Length == 0 ? "" : $"by_hand: [{{ at: 1s, {request}: {{ key: cart, via: A }} }}]";

        var grade = await CreateGrader(Setup + $"assert: [{{ id: goal, kind: {kind} }}]").GradeAsync(Setup + moves);

        Assert.False(grade.IsSolved);
        Assert.Contains("could not be checked", grade.Reason, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Preventing_a_request_of_the_teacher_does_not_keep_a_guarantee()
    {
        var grader = CreateGrader(Setup + Partition + """
            by_hand:
              - { at: 500ms, put: { key: cart, value: milk, via: A } }
              - { at: 1s, get: { key: cart, via: A } }
              - { at: 1200ms, get: { key: cart, via: C } }
            assert: [{ id: fresh, kind: stale_reads }]
            """);

        var grade = await grader.GradeAsync(Setup + "by_hand: [{ at: 1100ms, crash: { node: C } }]");

        Assert.False(grade.IsSolved);
        Assert.Matches("via: \"?C.* was never sent", grade.Reason);
    }

    [Fact]
    public async Task Late_moves_are_reported_and_do_not_extend_the_run()
    {
        var longer = Setup.Replace("until: 2s", "until: 60s", StringComparison.Ordinal);

        var grade = await CreateGrader().GradeAsync(longer + """
            faults:
              - { id: p1, at: 100ms, partition: { groups: [[A, B], [C]] } }
              - { id: p2, at: 2s, pause: { node: A } }
            by_hand: [{ at: 2100ms, get: { key: cart, via: A } }, { at: 9s, crash: { node: A } }]
            """);

        Assert.True(grade.IsSolved);
        Assert.Contains("Ignored 2 late moves", grade.Reason, StringComparison.Ordinal);
        Assert.Single(grade.Replays[0].Scenario.ManualActions);
    }

    [Fact]
    public async Task Every_cell_of_the_sweep_must_be_solved()
    {
        var grader = CreateGrader(Puzzle + "sweep: { cluster.quorum.r: [1, 3] }");

        var grade = await grader.GradeAsync(Solution);

        Assert.False(grade.IsSolved);
        Assert.StartsWith("With seed 42, r = 3: ", grade.Reason, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_export_of_one_cell_does_not_add_its_faults_to_the_others()
    {
        const string Swept = StartingPosition + "sweep: { faults.late.at: [1600ms, 1700ms] }\nrepeat: 2\n";
        var cell = SweepCells.Of(ScenarioReader.Require(Swept))[0].File;
        var export = cell with { Faults = [.. cell.Faults, .. ScenarioReader.Require(Solution).Faults] };

        var grade = await CreateGrader(Swept).GradeAsync(ScenarioWriter.Write(export));

        Assert.Equal("Solved with 1 move.", grade.Reason);
    }

    [Fact]
    public async Task The_graded_scenario_reproduces_the_grade()
    {
        var grade = await CreateGrader().GradeAsync(Setup + Partition);

        var file = ScenarioReader.Require(ScenarioWriter.Write(grade.Replays[0].Scenario));

        Assert.True(ScenarioRunner.RunToEnd(file, file.Seed).IsAsExpected);
    }

    [Fact]
    public void A_shortened_replay_keeps_the_last_move()
    {
        var moves = Enumerable.Range(100, 100)
            .Select(number => $"  - {{ at: {number}0ms, put: {{ key: key{number}, value: x, via: A }} }}\n");
        var file = ScenarioReader.Require($"{Setup}by_hand:\n{string.Concat(moves)}");

        var page = GradedRun.Simulate(file, 100_000, TestContext.Current.CancellationToken).RenderReplay("", 180);

        Assert.Contains("key199", page, StringComparison.Ordinal);
        Assert.DoesNotContain("key150", page, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_run_with_many_faults_has_a_replay_of_limited_size()
    {
        var faults = Enumerable.Range(0, 400)
            .Select(index => $"  - {{ id: f{index}, at: 0s, link: {{ delay: 1us }} }}\n");
        var grade = await CreateGrader().GradeAsync($"{Setup}faults:\n{string.Concat(faults)}");

        var files = ReplayPages.Render("ann", "Ann", grade, TestContext.Current.CancellationToken);

        Assert.Equal(["ann.yaml", "ann.html"], files.Select(file => file.Path));
        Assert.Contains("\"380 more\"", files[1].Text, StringComparison.Ordinal);
        Assert.InRange(files[1].Text.Length, 0, 2 << 20);
    }

    [Fact]
    [Limit("Size of a scenario that serves as an assignment")]
    public void An_assignment_with_too_many_runs_is_an_error() => Assert.Contains(
        "101 times",
        Assert.Throws<GradingException>(() => CreateGrader(Puzzle + "repeat: 101")).Message,
        StringComparison.Ordinal);

    [Fact]
    [Limit("Moves that a submitted scenario adds")]
    public async Task A_submission_with_too_many_moves_is_rejected()
    {
        var moves = Enumerable.Repeat("  - { at: 1s, pause: { node: A } }\n", ScenarioGrader.MaxAddedMoves + 1);

        var grade = await CreateGrader().GradeAsync($"{Solution}by_hand:\n{string.Concat(moves)}");

        Assert.Equal("Rejected: The file has 2,002 moves. The limit is 2,000.", grade.Reason);
    }

    [Fact]
    [Limit("Events per run of a submitted scenario")]
    public async Task An_endless_submission_stops_at_the_event_limit()
    {
        var grade = await CreateGrader().GradeAsync(
            Setup + "faults: [{ id: f, every: 1us, between: [0s, 2s], for: 1us, pause: { node: A } }]");

        Assert.Matches(@"^The run exceeds the limit of 10\d,\d{3} events\.$", grade.Reason);
        var files = ReplayPages.Render("ann", "Ann", grade, TestContext.Current.CancellationToken);
        Assert.Contains("const replay=", files[^1].Text, StringComparison.Ordinal);
    }

    [Fact]
    public void A_run_with_huge_values_stops_at_the_memory_limit()
    {
        var adds = Enumerable.Range(0, 400).Select(index =>
            $"    - {{ at: 1s, id: a{index}, client: ann, put: {{ key: set, modify: add_to_set, "
            + $"value: {index}{(index == 0 ? new string('x', 500_000) : "")} }} }}\n");
        var file = ScenarioReader.Require($"{Setup}workload:\n  script:\n{string.Concat(adds)}");

        var run = GradedRun.Simulate(file, 20_000, TestContext.Current.CancellationToken);

        Assert.Contains("memory limit", ScenarioGoal.FindProblem(run), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_deeply_nested_selector_does_not_overflow_the_stack()
    {
        var selector = $"{string.Concat(Enumerable.Repeat("all_except(", 20_000))}A{new string(')', 20_000)}";

        var grade = await CreateGrader().GradeAsync(
            Setup + $"faults: [{{ id: f, at: 1s, pause: {{ node: '{selector}' }} }}]");

        Assert.Contains("nested more than 64 levels", grade.Reason, StringComparison.Ordinal);
    }
}
