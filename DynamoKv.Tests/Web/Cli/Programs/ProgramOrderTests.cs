using DynamoKv.Engine.Testing;
using DynamoKv.Engine.Testing.Search;
using DynamoKv.Tests.Storage;
using DynamoKv.Tests.Testing.Hosted;
using DynamoKv.Web.Cli.Programs;

namespace DynamoKv.Tests.Cli.Programs;

/// <summary>Tests what the 'test' command reports about the orders of users, with scripts as the program.</summary>
public sealed class ProgramOrderTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();
    private int _runs;

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task Without_faults_a_suite_stops_when_every_test_has_had_all_orders()
    {
        var (code, text) = await SearchAsync(suite =>
        {
            Run(suite, "small", Pair(1));
            Run(suite, "large", Pair(2));
            Run(suite, "alone", ScriptedUser.Repeat("ann", 2));
            return true;
        });

        Assert.Equal((0, 6), (code, _runs));
        Assert.EndsWith(
            "\nTest 'small': 6 runs, no faults, all 2 orders\nTest 'large': 6 runs, no faults, all 6 orders\n"
            + "Test 'alone': 6 runs, no faults, 1 order (fewer than two named users)\n",
            text,
            StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("client", "own name")]
    [InlineData("bob", "the wait for 'bob' ran out")]
    public async Task Without_faults_a_program_with_one_order_is_not_tested(string second, string advice)
    {
        var (code, text) = await SearchAsync(suite =>
        {
            Run(suite, "a", ScriptedUser.Repeat("ann", 1), ScriptedUser.Repeat(second, 1) with { Phase = 1 });
            return true;
        });

        Assert.Equal(2, code);
        Assert.StartsWith("No test had more than one order", text, StringComparison.Ordinal);
        Assert.Contains(advice, text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_race_is_shrunk_without_faults()
    {
        var (code, text) = await SearchAsync(suite =>
        {
            var race = new TicketRace();
            Run(suite, "tickets", race.Users);
            return !race.IsLost;
        });

        Assert.Equal(1, code);
        Assert.Matches(@"^Run \d+ fails in the test 'tickets' without generated faults", text);
        Assert.DoesNotContain("original run", text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_first_run_that_fails_in_the_order_of_the_names_is_a_race()
    {
        var (code, text) = await SearchAsync(suite =>
        {
            var worldCase = suite.BeginTest("a")!;
            var result = Execute(worldCase, [.. Pair(1).OrderByDescending(user => user.Name, StringComparer.Ordinal)]);
            suite.EndTest(worldCase, result);
            return result.Order[0] == "bob";
        });

        Assert.Equal(1, code);
        Assert.StartsWith("Run 1 fails in the test 'a' without generated faults", text, StringComparison.Ordinal);
        Assert.DoesNotContain("original run", text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(0, 0, "2 orders (perhaps not all)\nWarning: Test 'a': Requests of 'ann' ran in parallel")]
    [InlineData(2, 1, "so this is the original run. Requests of 'ann' ran in parallel")]
    public async Task A_user_with_parallel_requests_is_named(int failingRun, int exitCode, string expected)
    {
        var (code, text) = await SearchAsync(suite =>
        {
            var worldCase = suite.BeginTest("a")!;
            suite.EndTest(worldCase, Execute(worldCase, Pair(1)) with { ParallelUsers = ["ann"] });
            return _runs != failingRun;
        });

        Assert.Equal(exitCode, code);
        Assert.Contains(expected, text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_large_suite_lists_the_tests_that_lack_orders_first()
    {
        var (code, text) = await SearchAsync(runs: 2, program: suite =>
        {
            for (var test = 1; test <= 25; test++)
            {
                Run(suite, $"t{test}", Pair(test == 25 ? 2 : 1));
            }

            return true;
        });

        var lines = text.TrimEnd().Split('\n')[^SuiteSummary.MaxLines..];
        Assert.Equal((0, "Test 't25': 2 runs, no faults, 2 orders (not all)"), (code, lines[0]));
        Assert.Equal("6 more tests: no faults, 6 tests with every order, 0 tests that may lack orders", lines[^1]);
    }

    private static ScriptedUser[] Pair(int requests) =>
        [ScriptedUser.Repeat("ann", requests), ScriptedUser.Repeat("bob", requests)];

    private static WorldRunResult Execute(WorldCase worldCase, ScriptedUser[] users) =>
        ScriptedProgram.RunAsync(worldCase, users).GetAwaiter().GetResult().Result;

    private static void Run(SuiteRun suite, string test, params ScriptedUser[] users)
    {
        var worldCase = suite.BeginTest(test)!;
        suite.EndTest(worldCase, Execute(worldCase, users));
    }

    /// <param name="program">Returns false if its check fails.</param>
    private async Task<(int Code, string Text)> SearchAsync(Func<SuiteRun, bool> program, int runs = 200)
    {
        var hunt = new ProgramHunt(Launch, _ => { }, new ManualTimeProvider(), default);
        var verdict = await Task.Run(() => hunt.Search(ScriptedProgram.Plain.File, runs, hasFaults: false));
        await using var text = new StringWriter { NewLine = "\n" };
        return (new ProgramReport(["check"], _folder.Path, text, text).Print(verdict), text.ToString());

        ProgramRun Launch(SuiteRun suite, CancellationToken _)
        {
            _runs++;
            return new(suite, program(suite) ? new ProgramExit(0) : new ProgramExit(1, "The check failed."), null);
        }
    }
}
