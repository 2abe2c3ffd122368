using DynamoKv.Engine.Testing;
using DynamoKv.Engine.Testing.Hosted;
using DynamoKv.Engine.Testing.Search;

namespace DynamoKv.Tests.Testing.Hosted;

/// <summary>Tests which orders of named users a hunt tries, and what it claims about them.</summary>
public sealed class OrderSearchTests
{
    private static readonly WorldCase Plain = ScriptedProgram.Plain;

    [Theory]
    [InlineData(1, 1, 0)]
    [InlineData(1, 5, 0)]
    [InlineData(3, 4, 0)]
    [InlineData(2, 2, 2)]
    [InlineData(1, 2, 3)]
    public async Task A_program_without_branches_has_the_multinomial_number_of_orders(int a, int b, int c)
    {
        var expected = Factorial(a + b + c) / Factorial(a) / Factorial(b) / Factorial(c);

        var (runs, report) = await HuntAsync(_ => [Repeat("a", a), Repeat("b", b), Repeat("c", c)]);

        Assert.Equal((expected, expected), (runs.Count, CountOrders(runs)));
        Assert.EndsWith($"{expected} runs, no faults, all {expected} orders", report, StringComparison.Ordinal);

        static int Factorial(int n) => n == 0 ? 1 : n * Factorial(n - 1);
    }

    [Fact]
    public async Task A_program_with_branches_has_each_order_once()
    {
        var races = new List<TicketRace>();

        var (runs, report) = await HuntAsync(_ => Add(races).Users);

        Assert.Equal((57, 57, 4), (runs.Count, CountOrders(runs), races.Count(race => race.IsLost)));
        Assert.EndsWith("all 57 orders", report, StringComparison.Ordinal);
    }

    [Slow]
    [Fact]
    public async Task With_half_of_the_default_runs_nine_of_ten_seeds_find_a_rare_order()
    {
        var found = 0;
        for (var seed = 1UL; seed <= 10; seed++)
        {
            var races = new List<TicketRace>();
            await HuntAsync(_ => Add(races).Users, limit: 100, hasFaults: true, seed: seed);
            found += races.Exists(race => race.IsLost) ? 1 : 0;
        }

        Assert.InRange(found, 9, 10);
    }

    [Fact]
    public async Task A_hunt_with_faults_explores_in_every_third_run_until_the_tree_is_complete()
    {
        var (runs, report) = await HuntAsync(_ => [Repeat("a", 2), Repeat("b", 2)], limit: 30, hasFaults: true);

        Assert.Equal([3, 6, 9, 12, 15], Enumerable.Range(1, 30).Where(run => runs[run - 1].Case.Plan is not null));
        Assert.All(runs.Select(run => run.Case).Where(one => one.Plan is not null), one => Assert.Equal(
            (Plain.File.Network, 0, 0), (one.File.Network, one.File.Faults.Length, one.ClientFaults.Length)));
        Assert.Matches("30 runs, .*, all 6 orders without faults$", report);
    }

    [Fact]
    public async Task A_test_with_one_named_user_gets_only_generated_cases()
    {
        var (runs, report) = await HuntAsync(_ => [Repeat("a", 2), Repeat("client", 2)], limit: 7, hasFaults: true);

        Assert.All(runs, run => Assert.Null(run.Case.Plan));
        Assert.EndsWith("1 order (fewer than two named users)", report, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_seed_decides_the_orders_whichever_user_is_faster()
    {
        Assert.Equal(await GetOrdersAsync(seed: 1, pause: 0), await GetOrdersAsync(seed: 1, pause: 15));
        Assert.NotEqual(await GetOrdersAsync(seed: 1, pause: 0), await GetOrdersAsync(seed: 2, pause: 0));

        static async Task<string> GetOrdersAsync(ulong seed, int pause)
        {
            var (runs, _) = await HuntAsync(_ => [Repeat("a", 3) with { Pause = pause }, Repeat("b", 3)], seed: seed);
            return string.Join(' ', runs.Select(run => run.Order));
        }
    }

    [Fact]
    public async Task The_cases_do_not_depend_on_which_user_arrives_first()
    {
        Assert.Equal(await GetCasesAsync(0, 5, 10), await GetCasesAsync(100, 50, 0));

        static async Task<string> GetCasesAsync(params int[] starts)
        {
            var (runs, _) = await HuntAsync(
                _ => [.. starts.Select((start, user) => Repeat($"u{user}", 2) with { Start = start })],
                limit: 12,
                hasFaults: true);
            return string.Join(' ', runs.Select(run => WorldCaseText.Format(run.Case.WithOrderOf(run.Result))));
        }
    }

    [Fact]
    public async Task A_huge_tree_is_sampled_broadly()
    {
        var (runs, report) = await HuntAsync(_ => [Repeat("a", 12), Repeat("b", 12), Repeat("c", 12)], limit: 60);

        Assert.Equal(9, runs.DistinctBy(run => run.Order[..2]).Count());
        Assert.EndsWith("60 runs, no faults, 60 orders (not all)", report, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Unnamed_requests_before_and_after_a_race_are_no_choices()
    {
        var (runs, report) = await HuntAsync(_ =>
        [
            Repeat("client", 3) with { Pause = 100 },
            Repeat("a", 2) with { Phase = 1 },
            Repeat("b", 2) with { Phase = 1, Start = 5 },
            Repeat("client", 1) with { Phase = 2 },
        ]);

        Assert.Equal(6, runs.Count);
        Assert.EndsWith("all 6 orders", report, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(0, 60)]
    [InlineData(0, 900)]
    [InlineData(600, 0)]
    [Limit("Wait for a named user in dynamokv test")]
    public async Task A_user_that_pauses_is_ordered_with_and_without_faults(int start, int pause)
    {
        var (_, report) = await HuntAsync(
            _ => [Repeat("a", 2), Repeat("b", 2) with { Start = start, Pause = pause }], limit: 15, hasFaults: true);

        Assert.EndsWith("all 6 orders without faults", report, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(1_100, 0, 4)]
    [InlineData(0, 1, 1)]
    [Limit("Wait for a named user in dynamokv test")]
    public async Task A_user_that_misses_its_turn_is_named(int pause, int phase, int mostOrders)
    {
        var (runs, report) = await HuntAsync(
            _ => [Repeat("a", 2), Repeat("b", 2) with { Pause = pause, Phase = phase }]);

        Assert.InRange(CountOrders(runs), 1, mostOrders);
        Assert.Matches(@"\(perhaps not all\)\nWarning: In \d runs?, the wait for 'b' ran out", report);
    }

    [Theory]
    [InlineData(100, "$")]
    [InlineData(1_100, @"\nWarning: In \d+ runs? with faults, the wait for 'b'")]
    public async Task A_pause_that_only_the_runs_with_faults_have_is_learned_or_named(int pause, string ending)
    {
        var (_, report) = await HuntAsync(
            run => [Repeat("a", 2), Repeat("b", 2) with { Pause = run > 15 ? pause : 0 }], limit: 40, hasFaults: true);

        Assert.Matches($"all 6 orders without faults{ending}", report);
    }

    [Fact]
    public async Task A_run_with_faults_that_shows_a_new_pause_is_repeated()
    {
        var (runs, _) = await HuntAsync(
            run => [Repeat("a", 2), Repeat("b", 2) with { Pause = run > 15 ? 100 : 0 }], limit: 40, hasFaults: true);

        var late = Assert.Single(runs, run => run.Result.Steps.Any(step => step.IsLate));
        Assert.Equal(WorldCaseText.Format(late.Case), WorldCaseText.Format(runs[runs.IndexOf(late) + 1].Case));
    }

    [Theory]
    [InlineData(0, 60)]
    [InlineData(0, 400)]
    [InlineData(0, 900)]
    [InlineData(600, 400)]
    public async Task A_pause_that_the_first_run_lacks_hides_no_order(int start, int pause)
    {
        var (runs, report) = await HuntAsync(
            run => [Repeat("a", 2), run == 1 ? Repeat("b", 3) : Repeat("b", 3) with { Start = start, Pause = pause }]);

        Assert.Equal(10, CountOrders(runs));
        Assert.EndsWith("all 10 orders", report, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_unnamed_request_between_named_ones_is_named_in_the_line_of_its_test()
    {
        var (_, report) = await HuntAsync(_ =>
            [Repeat("a", 2) with { Pause = 10 }, Repeat("b", 2), new("client", ["GET\nk"]) { Start = 5 }]);

        Assert.Contains(
            @"6 orders (perhaps not all). The unnamed request 'GET\u000ak' came between",
            report,
            StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(true, 2, true)]
    [InlineData(true, 1, false)]
    [InlineData(false, 2, false)]
    public async Task Only_a_hunt_with_faults_and_several_users_delays_responses(bool hasFaults, int users, bool delays)
    {
        var search = new WorldSearch(Plain.File, hasFaults: hasFaults);
        var (ordered, _) = await ScriptedProgram.RunAsync(search.Plain, Repeat("a", 1), Repeat("b", users - 1));

        search.Learn(search.Plain, ordered with { Attempts = [ordered.Attempts[0] with { Client = "a" }] });

        Assert.Equal(delays, Enumerable.Range(2, 60).SelectMany(run => search.GetCase(run).ClientFaults)
            .Any(fault => fault.Kind == ClientFaultKind.DelayResponse));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task The_report_says_whether_it_delays_no_responses(bool hasFaults)
    {
        var (_, report) = await HuntAsync(_ => [Repeat("a", 1), Repeat("b", 1)], limit: 3, hasFaults);

        Assert.Equal(!hasFaults, report.Contains("delays no responses", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_slow_first_run_does_not_slow_the_others()
    {
        var (runs, _) = await HuntAsync(run => [Repeat("a", 2), Repeat("b", 2) with { Pause = run == 1 ? 400 : 0 }]);

        Assert.All(runs.Skip(2), run => Assert.InRange(run.Duration, 0, 50));
    }

    [Fact]
    public async Task A_user_that_waits_for_the_others_hides_none_of_their_orders()
    {
        var (runs, report) = await HuntAsync(_ => [Repeat("a", 3), Repeat("b", 3), Repeat("c", 1) with { Phase = 1 }]);

        // Two runs are lost to finding out that the last user waits, and does not merely pause.
        Assert.Equal(20, CountOrders(runs.Take(22)));
        Assert.Matches(@"20 orders \(perhaps not all\)\nWarning: .* the wait for 'c' ran out", report);
    }

    [Theory]
    [InlineData("key")]
    [InlineData("fewer")]
    [InlineData("more")]
    public async Task A_user_whose_requests_vary_is_named(string change)
    {
        var (_, report) = await HuntAsync(run => [Repeat("a", 2), Repeat("c", 2), change switch
        {
            "key" => new ScriptedUser("b", [$"k{run}"]),
            "fewer" => Repeat("b", run == 1 ? 1 : 0),
            _ => Repeat("b", run == 1 ? 0 : 1),
        }]);

        Assert.Matches(@"\(perhaps not all\)\nWarning: The same order led to different requests of 'b',", report);
    }

    [Fact]
    public async Task A_run_does_not_wait_for_a_user_that_had_finished_after_the_same_steps()
    {
        var (runs, _) = await HuntAsync(_ => [Repeat("a", 1), Repeat("b", 3), Repeat("c", 3)]);
        var later = runs.Skip(1).Where(run => run.Case.Plan!.Prefix.SkipLast(1).Contains("a")).ToList();

        Assert.NotEmpty(later);
        Assert.All(later, run => Assert.Equal("a", Assert.Single(run.Case.Plan!.Finished)));
        for (var seed = 1UL; seed <= 10; seed++)
        {
            var planned = Plain with { Users = ["a", "b"], Plan = new(seed, ["a", "b"], ["a"]) };
            Assert.Equal(6, (await ScriptedProgram.RunAsync(planned, Repeat("a", 1), Repeat("b", 6))).Duration);
        }
    }

    [Fact]
    public async Task A_replay_string_holds_the_whole_order()
    {
        ScriptedUser[] users = [Repeat("a", 2), Repeat("b", 2) with { Pause = 60 }];

        foreach (var run in (await HuntAsync(_ => users)).Runs)
        {
            var replay = WorldCaseText.Parse(WorldCaseText.Format(run.Case.WithOrderOf(run.Result)));
            Assert.Equal(run.Order, string.Concat((await ScriptedProgram.RunAsync(replay, users)).Result.Order));
        }
    }

    [Fact]
    [Limit("Choices of a user that dynamokv test remembers")]
    public void A_tree_that_is_too_large_is_never_complete()
    {
        var tree = new OrderTree();
        var steps = Enumerable.Range(0, OrderTree.MaxBranches).Select(step => new UserStep(step % 2 == 0 ? "a" : "b"));

        tree.Add([.. steps], []);

        Assert.Equal((1, true, false), (tree.Count, tree.HasUntried, tree.IsComplete));
        Assert.Empty(tree.Plan(1).Prefix);
    }

    private static ScriptedUser Repeat(string name, int requests) => ScriptedUser.Repeat(name, requests);

    private static TicketRace Add(List<TicketRace> races)
    {
        races.Add(new());
        return races[^1];
    }

    private static int CountOrders(IEnumerable<HuntedRun> runs) => runs.DistinctBy(run => run.Order).Count();

    /// <param name="program">Returns the users of the run with the given number.</param>
    private static async Task<(List<HuntedRun> Runs, string Report)> HuntAsync(
        Func<int, ScriptedUser[]> program, int limit = 200, bool hasFaults = false, ulong seed = 1)
    {
        var search = new SuiteSearch(Plain.File with { Seed = seed }, hasFaults);
        var runs = new List<HuntedRun>();
        while (runs.Count < limit && !search.IsFinished)
        {
            var suite = search.PlanRun(runs.Count + 1);
            var (result, duration) = await ScriptedProgram.RunAsync(suite.Start, program(runs.Count + 1));
            suite.EndTest(suite.Start, result);
            runs.Add(new(suite.Start, result, duration));
        }

        return (runs, search.ToReport(runs.Count, TimeSpan.Zero).ToString());
    }

    private sealed record HuntedRun(WorldCase Case, WorldRunResult Result, int Duration)
    {
        public string Order => string.Concat(Result.Order);
    }
}
