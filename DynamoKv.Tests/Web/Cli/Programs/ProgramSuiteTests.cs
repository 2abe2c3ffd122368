using System.Net;
using System.Text.RegularExpressions;
using DynamoKv.Engine.Testing.Hosted;
using DynamoKv.Engine.Testing.Search;
using DynamoKv.Tests.Storage;
using DynamoKv.Web.Cli.Programs;

namespace DynamoKv.Tests.Cli.Programs;

/// <summary>Tests how the 'test' command hunts a suite, with a function in place of the program.</summary>
public sealed class ProgramSuiteTests : IDisposable
{
    private readonly HttpClient _http = new(new SocketsHttpHandler { UseProxy = false });
    private readonly TemporaryFolder _folder = new();
    private readonly List<string?> _selections = [];
    private readonly List<(string? Test, string Case)> _cases = [];
    private readonly List<string?> _patientTests = [];
    private string _url = "";
    private ProgramRun? _lastRun;

    private int Runs => _selections.Count;

    public void Dispose()
    {
        _http.Dispose();
        _folder.Dispose();
    }

    [Theory]
    [InlineData(true, "FAILED fragile")]
    [InlineData(true, "A write failed.")]
    [InlineData(false, "A write failed.")]
    public async Task The_failing_test_is_named_and_shrunk_and_replays(bool skipsOthers, string error)
    {
        async Task<ProgramExit> Suite()
        {
            var hasFailed = false;
            foreach (var name in "first fragile empty last".Split(' '))
            {
                if (!skipsOthers || (_selections[^1] ?? name) == name)
                {
                    await BeginAsync(name);
                    hasFailed |= name != "empty" && !await PutAsync() && name == "fragile";
                }
            }

            var banner = $"Selected: {_selections[^1]}\n";
            return hasFailed ? new(1, banner + error) : new(0, banner);
        }

        var (code, text) = await SearchAsync(Suite, runs: 50);

        Assert.Equal(1, code);
        Assert.Matches(@"^Run \d+ fails in the test 'fragile' with 1 fault", text);
        Assert.Contains(error, text, StringComparison.Ordinal);
        Assert.DoesNotContain("Selected", text, StringComparison.Ordinal);
        var reported = WorldCaseText.Parse(Regex.Match(text, "--replay '(.*)'").Groups[1].Value);
        var (replayCode, replayText) = await RunAsync(Suite, hunt => hunt.Replay(reported));
        Assert.Equal((1, null, "fragile"), (replayCode, _selections[0], _selections[^1]));
        Assert.Contains("The replay fails in the test 'fragile'", replayText, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_test_gets_the_same_cases_with_and_without_the_other_tests()
    {
        var inSuite = await GetCasesAsync("a", "b");
        var alone = await GetCasesAsync("b");

        Assert.Equal(alone["b"], inSuite["b"]);
        Assert.Equal(6, alone["b"].Distinct().Count());
        Assert.Single(inSuite["a"].Intersect(inSuite["b"]));

        async Task<ILookup<string?, string>> GetCasesAsync(params string[] names)
        {
            _cases.Clear();
            Assert.Equal(0, (await SearchAsync(() => PassAsync(names), runs: 6)).Code);
            return _cases.ToLookup(one => one.Test, one => one.Case);
        }
    }

    [Fact]
    public async Task A_failure_that_needs_faults_in_two_tests_names_both()
    {
        var (code, text) = await SearchAsync(runs: 100, program: async () =>
        {
            var failures = 0;
            foreach (var name in "a b c".Split(' '))
            {
                await BeginAsync(name);
                failures += await PutAsync() || name == "b" ? 0 : 1;
            }

            return new ProgramExit(failures == 2 ? 1 : 0);
        });

        Assert.Equal(1, code);
        Assert.Contains("Faults in 'a', 'c' make the suite fail", text, StringComparison.Ordinal);
        Assert.DoesNotContain("Repeat it", text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("FAILED cart > keeps", "cart > keeps", "which the output names")]
    [InlineData("x keeps\nx likes", "likes > keeps", "which the output names")]
    [InlineData("A like is lost.", "votes", "the last test")]
    public async Task A_failure_that_does_not_repeat_has_a_story_and_a_page(string error, string test, string why)
    {
        var (code, text) = await SearchAsync(async () =>
        {
            foreach (var name in "cart > keeps,likes > keeps,votes".Split(','))
            {
                await BeginAsync(name);
                await PutAsync($"{name.Split(' ')[0]} in run {Runs}");
            }

            await BeginAsync("empty");
            return Runs == 3 ? new(1, error) : new(0);
        });

        Assert.Equal(1, code);
        var write = $"writes {test.Split(' ')[0]} in run 3";
        Assert.Matches($"(?s)^Run 3 fails.*What happened in '{test}', {why}.*{write}.*does not repeat", text);
        Assert.Equal(test, WorldCaseText.Parse(Regex.Match(text, "--replay '(.*)'").Groups[1].Value).Test);
        var page = Path.Combine(_folder.Path, "replay.html");
        Assert.Contains(
            write, await File.ReadAllTextAsync(page, TestContext.Current.CancellationToken), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(1, "a", true)]
    [InlineData(3, "a", true)]
    [InlineData(1, "a > part", false)]
    public async Task A_failure_names_a_request_after_the_end_of_its_test(int failing, string ended, bool isLate)
    {
        var (code, text) = await SearchAsync(async () =>
        {
            await PassAsync("a", "a > part");
            await ControlAsync(new { action = "end_test", name = "a > part" });
            await (ended == "a" ? ControlAsync(new { action = "end_test", name = "a" }) : Task.CompletedTask);
            await PutAsync();
            await PassAsync("b");
            return new ProgramExit(Runs == failing ? 1 : 0);
        });

        Assert.Equal(1, code);
        Assert.Equal(isLate, Regex.IsMatch(text, "'PUT cart' arrived after the test 'a.*' had ended. .* not await"));
    }

    [Fact]
    public async Task A_failure_of_the_first_run_is_not_blamed_on_the_last_test()
    {
        var (code, text) = await SearchAsync(async () =>
        {
            await PassAsync("a", "last");
            return new ProgramExit(1, "a is broken");
        });

        Assert.Equal((1, 1), (code, Runs));
        Assert.Contains("a is broken", text, StringComparison.Ordinal);
        Assert.DoesNotContain("last", text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(true, "Run 1 fails in the test 'likes' without generated faults: A like is lost.")]
    [InlineData(false, "Run 1 fails without generated faults: A like is lost.")]
    public async Task A_race_in_the_first_run_is_named_and_replays(bool namesTests, string headline)
    {
        async Task<ProgramExit> Suite()
        {
            await PassAsync(namesTests ? ["first", "likes"] : []);

            // The first run lets Bob overtake Ann, and the second does not. Later runs follow the order of their case.
            var isLost = _selections[^1] is null or "likes" && Runs switch
            {
                1 => await LikeAsync("ann", whileLiking: "bob"),
                2 => await LikeAsync("ann") | await LikeAsync("bob"),
                _ => (await Task.WhenAll(LikeAsync("ann"), LikeAsync("bob"))).Contains(true),
            };
            await PassAsync(namesTests ? ["last"] : []);
            return isLost ? new(1, "Started.\nA like is lost.") : new(0, "Started.");
        }

        var (code, text) = await SearchAsync(Suite);

        Assert.Equal((1, headline), (code, text.Split('\n')[0]));
        Assert.Equal([namesTests ? "likes" : null], _patientTests);
        var reported = WorldCaseText.Parse(Regex.Match(text, "--replay '(.*)'").Groups[1].Value);
        Assert.Equal(1, (await RunAsync(Suite, hunt => hunt.Replay(reported))).Code);
    }

    [Fact]
    public async Task A_first_run_that_also_fails_without_a_race_shows_its_own_output()
    {
        var (code, text) = await SearchAsync(async () =>
        {
            await BeginAsync("likes");
            await LikeAsync("ann", whileLiking: Runs == 1 ? "bob" : null);
            return new ProgramExit(1, $"Launch {Runs} is broken.");
        });

        Assert.Equal((1, 2), (code, Runs));
        Assert.Contains("Launch 1 is broken.", text, StringComparison.Ordinal);
        Assert.DoesNotContain("--replay", text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_story_shows_each_conditional_put_as_one_write()
    {
        var (_, text) = await SearchAsync(runs: 1, program: async () =>
        {
            await LikeAsync("cy");
            await LikeAsync("ann", whileLiking: "bob");
            return new ProgramExit(1);
        });

        Assert.Equal(3, Regex.Count(text, " reads 'likes'"));
        Assert.Matches(@"bob writes bob to 'likes' via . with a precondition\.\n", text);
        Assert.Matches(@"ann writes ann to 'likes' via . with a precondition, but .* \(412\)\.\n", text);
    }

    [Fact]
    public async Task Requests_before_the_first_test_get_no_faults()
    {
        var (code, text) = await SearchAsync(runs: 20, program: async () =>
            await PutAsync() ? await PassAsync("a") : new ProgramExit(1));

        Assert.Equal(0, code);
        Assert.StartsWith("No failure found in 20 runs of 1 test with 20 requests", text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Warnings_name_their_test()
    {
        var (code, text) = await SearchAsync(runs: 4, program: async () =>
        {
            await BeginAsync("empty");
            await PassAsync("settled");
            await ControlAsync(new { action = "settle" });
            await PutAsync();
            return await PassAsync(Runs == 1 ? ["a"] : ["a", "late"]);
        });

        Assert.Equal(0, code);
        Assert.Contains("Warning: Test 'settled': 4 writes ran after 'settle'", text, StringComparison.Ordinal);
        Assert.Contains("Warning: Test 'late': It sent requests in only 3 of 4 runs", text, StringComparison.Ordinal);
        Assert.Matches(@"\nTest 'late': 3 runs, \w+ faults?, 1 order \(fewer than two named users\)\n", text);
        Assert.DoesNotMatch("'empty'|Warning: Test 'a'", text);
    }

    [Fact]
    public async Task A_suite_can_have_more_tests_than_a_server_has_runs()
    {
        var (code, text) = await SearchAsync(() => PassAsync([.. Enumerable.Range(0, 60).Select(n => $"t{n}")]), 1);

        Assert.Equal(0, code);
        Assert.StartsWith("No failure found in 1 run of 60 tests", text, StringComparison.Ordinal);
    }

    [Fact]
    [Limit("Tests in a suite of dynamokv test")]
    public async Task A_suite_with_too_many_tests_is_refused()
    {
        var (code, text) = await RunAsync(() => PassAsync("a"), hunt =>
        {
            var file = TestClusterScenario.Parse(null);
            hunt.Search(file, 1);
            return new ProgramHunt(RepeatTest, _ => { }, new ManualTimeProvider(), default).Search(file, 1);
        });

        Assert.Equal(2, code);
        Assert.Contains("more than 10,000 tests", text, StringComparison.Ordinal);

        ProgramRun RepeatTest(SuiteRun suite, CancellationToken _)
        {
            var result = _lastRun!.Result with { Log = [] };
            for (var test = 0; test <= SuiteSearch.MaxTests; test++)
            {
                suite.EndTest(suite.BeginTest($"t{test}")!, result);
            }

            return _lastRun with { Suite = suite };
        }
    }

    [Theory]
    [InlineData("repeated name", "The test 'a' began twice")]
    [InlineData("repeated start", "The test 'a' sent start_faults twice, or it overlaps.*one at a time")]
    [InlineData("changing names", "No fault reached 't1', 't2', 't3', because")]
    [InlineData("one changing name", "No fault reached 't1', 't2', 't3', because")]
    [InlineData("one settled test", "No fault could affect 'a', because")]
    [InlineData("cached", "Run 2 passed without a data request.*Gradle, 'go test' and make")]
    public async Task A_suite_that_the_faults_miss_does_not_pass(string mistake, string expected)
    {
        var (code, text) = await SearchAsync(runs: 3, program: async () =>
        {
            if (mistake == "repeated start")
            {
                await BeginAsync("a");
                await ControlAsync(new { action = "start_faults" });
                await ControlAsync(new { action = "start_faults" });
            }

            if (mistake == "one settled test")
            {
                await BeginAsync("a");
                await ControlAsync(new { action = "settle" });
                await PutAsync();
            }

            return await PassAsync(mistake switch
            {
                "repeated name" => ["a", "a"],
                "changing names" => [$"t{Runs}"],
                "one changing name" => ["b", $"t{Runs}"],
                "cached" when Runs > 1 => [],
                _ => ["b"],
            });
        });

        Assert.Equal(2, code);
        Assert.Matches(expected, text);
    }

    [Theory]
    [InlineData("+a,-a,+b,-b", 0, "No failure found")]
    [InlineData("+a,+a > b,-a > b,+a > c,-a > c,-a", 0, "No failure found")]
    [InlineData("+a,+b,-a,-b", 2, "The tests 'a' and 'b' overlap.*one at a time")]
    [InlineData("+a,+ab,-ab,-a", 2, "The tests 'a' and 'ab' overlap")]
    [InlineData("+a,-b", 2, "The test 'b' ended, but never began")]
    public async Task Only_subtests_may_begin_before_a_test_ends(string steps, int exitCode, string expected)
    {
        var (code, text) = await SearchAsync(runs: 1, program: async () =>
        {
            foreach (var step in steps.Split(','))
            {
                await ControlAsync(new { action = step[0] == '+' ? "begin_test" : "end_test", name = step[1..] });
                await PutAsync();
            }

            return new ProgramExit(0);
        });

        Assert.Equal(exitCode, code);
        Assert.Matches(expected, text);
    }

    [Theory]
    [InlineData("/api/v1/data/cart")]
    [InlineData("api/v1/data/cart")]
    [InlineData("/health/ready")]
    public async Task A_request_that_drops_the_path_fails_and_so_does_the_hunt(string path)
    {
        var (code, text) = await SearchAsync(async () =>
        {
            using var response = await _http.GetAsync(new Uri(new Uri(_url), path));
            Assert.Equal(HttpStatusCode.BadRequest, response.StatusCode);
            Assert.Contains("dropped the path", await response.Content.ReadAsStringAsync(), StringComparison.Ordinal);
            return await PassAsync("a");
        });

        Assert.Equal((2, 1), (code, Runs));
        Assert.Contains("dropped the path of DYNAMOKV_URL", text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_replay_of_a_test_that_does_not_run_does_not_pass()
    {
        var missing = new WorldSearch(TestClusterScenario.Parse(null), "renamed").Plain;

        var (code, text) = await RunAsync(() => PassAsync("a"), hunt => hunt.Replay(missing));

        Assert.Equal(2, code);
        Assert.Contains("a case of the test 'renamed'", text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(0, "The replay passes.")]
    [InlineData(1, "The replay fails")]
    public async Task A_replay_says_where_the_program_left_the_recorded_order(int exitCode, string verdict)
    {
        var recorded = new WorldSearch(TestClusterScenario.Parse(null)).Plain with { Order = ["ann", "bob"] };

        var (code, text) = await RunAsync(start: hunt => hunt.Replay(recorded), program: async () =>
        {
            _url += "/as/ann";
            await PutAsync();
            return new ProgramExit(exitCode);
        });

        Assert.Equal(exitCode, code);
        Assert.Contains(verdict, text, StringComparison.Ordinal);
        Assert.Contains("after 1 of 2 requests: the next request belongs to 'bob'", text, StringComparison.Ordinal);
    }

    private async Task<ProgramExit> PassAsync(params string[] tests)
    {
        foreach (var name in tests)
        {
            await BeginAsync(name);
            await PutAsync();
        }

        return new ProgramExit(0);
    }

    private Task BeginAsync(string name) => ControlAsync(new { action = "begin_test", name });

    private async Task ControlAsync(object body) =>
        (await _http.PostAsJsonAsync($"{_url}/api/v1/control", body)).Dispose();

    private async Task<bool> PutAsync(string value = "milk")
    {
        try
        {
            using var body = new StringContent(value);
            using var response = await _http.PutAsync($"{_url}/api/v1/data/cart", body);
            return true;
        }
        catch (HttpRequestException)
        {
            return false;
        }
    }

    // Returns true if another user wrote between this user's read and its write.
    private async Task<bool> LikeAsync(string user, string? whileLiking = null)
    {
        var url = $"{_url}/as/{user}/api/v1/data/likes";
        using var read = await _http.GetAsync(url);
        if (whileLiking is not null)
        {
            await LikeAsync(whileLiking);
        }

        using var put = new HttpRequestMessage(HttpMethod.Put, url) { Content = new StringContent(user) };
        put.Headers.Add(read.Headers.ETag is null ? "If-None-Match" : "If-Match", read.Headers.ETag?.Tag ?? "*");
        using var written = await _http.SendAsync(put);
        return written.StatusCode == HttpStatusCode.PreconditionFailed;
    }

    private Task<(int Code, string Text)> SearchAsync(Func<Task<ProgramExit>> program, int runs = 10) =>
        RunAsync(program, hunt => hunt.Search(TestClusterScenario.Parse(null), runs));

    private async Task<(int Code, string Text)> RunAsync(
        Func<Task<ProgramExit>> program, Func<ProgramHunt, ProgramVerdict> start)
    {
        await using var host = await TestClusterHost.StartAsync(
            (url, test, _) =>
            {
                _url = url;
                _selections.Add(test);
                return program();
            },
            TimeSpan.FromMinutes(1));
        var verdict = await Task.Run(() => start(new(Execute, _ => { }, new ManualTimeProvider(), default)));
        await using var text = new StringWriter { NewLine = "\n" };
        return (new ProgramReport(["check"], _folder.Path, text, text).Print(verdict), text.ToString());

        ProgramRun Execute(SuiteRun suite, CancellationToken cancellation)
        {
            _lastRun = host.Execute(suite, cancellation);
            _cases.AddRange(suite.Cases.Select(one => (one.Test, WorldCaseText.Format(one with { Test = null }))));
            _patientTests.AddRange(suite.Cases.Where(one => one.WaitsForSlowUsers).Select(one => one.Test));
            return _lastRun;
        }
    }
}
