using DynamoKv.Engine.Testing.Hosted;
using DynamoKv.Tests.Storage;
using DynamoKv.Web.Cli.Programs;

namespace DynamoKv.Tests.Cli.Programs;

/// <summary>Tests the search of the 'test' command, with a function in place of the program.</summary>
public sealed class ProgramHuntTests : IDisposable
{
    private readonly ManualTimeProvider _time = new();
    private readonly CancellationTokenSource _stop = new();
    private readonly HttpClient _http = new(new SocketsHttpHandler { UseProxy = false });
    private readonly TemporaryFolder _folder = new();
    private int _runs, _failures;

    public void Dispose()
    {
        _stop.Dispose();
        _http.Dispose();
        _folder.Dispose();
    }

    [Fact]
    public async Task A_failure_is_shrunk_and_saved_with_a_line_that_repeats_it()
    {
        var (code, text) = await SearchAsync(WriteAsync);

        Assert.Equal(1, code);
        Assert.Matches(@"^Run \d+ fails with 1 fault: Error: <closed>\n", text);
        Assert.Matches(@"Repeat it with --replay 'v\d\.[\w-]+', or open .*replay\.html\.\n$", text);
        var page = await File.ReadAllTextAsync(Path.Combine(_folder.Path, "replay.html"), _stop.Token);
        Assert.Contains("Error: &lt;closed&gt;", page, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_failure_in_the_first_run_shows_the_output_and_stops()
    {
        var (code, text) = await SearchAsync(
            async url => await WriteAsync(url) with { Code = 3, Output = "a\e[2J\ab" });

        Assert.Equal((1, 1), (code, _runs));
        Assert.StartsWith("The program's output:\n  a\\u0007b\nRun 1 fails without", text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    public async Task A_program_that_sends_no_request_is_not_tested(int exitCode)
    {
        var (code, text) = await SearchAsync(_ => Task.FromResult(new ProgramExit(exitCode)));

        Assert.Equal((2, 1), (code, _runs));
        Assert.Contains("DYNAMOKV_URL", text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_program_that_settles_before_its_requests_is_not_tested()
    {
        var (code, text) = await SearchAsync(runs: 3, program: async url =>
        {
            using var body = new StringContent("""{"action": "settle"}""", Encoding.UTF8, "application/json");
            using var response = await _http.PostAsync($"{url}/api/v1/control", body);
            return await WriteAsync(url);
        });

        Assert.Equal(2, code);
        Assert.StartsWith("No fault could affect the program", text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(3, "The failure does not repeat reliably")]
    [InlineData(int.MaxValue, "The run without faults now fails too")]
    public async Task A_failure_that_the_faults_do_not_explain_is_reported_as_it_was(int lastFailure, string expected)
    {
        var (code, text) = await SearchAsync(async url =>
        {
            await WriteAsync(url);
            return new ProgramExit(_runs >= 3 && _runs <= lastFailure ? 1 : 0);
        });

        Assert.Equal(1, code);
        Assert.StartsWith("Run 3 fails", text, StringComparison.Ordinal);
        Assert.Contains(expected, text, StringComparison.Ordinal);
    }

    [Fact]
    [Limit("Shrinking a failed test")]
    public async Task Shrinking_stops_at_its_time_limit()
    {
        var (code, text) = await SearchAsync(async url =>
        {
            var exit = await WriteAsync(url);
            _time.Advance(_failures > 1 ? ProgramHunt.MaxShrinkTime : TimeSpan.Zero);
            return exit;
        });

        Assert.Equal((1, 3), (code, _failures));
        Assert.Contains("Shrinking stopped early", text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(1, 2, "The test was stopped before")]
    [InlineData(4, 2, "The test was stopped. No failure found in 4 runs")]
    public async Task A_stopped_search_reports_only_the_completed_runs(int runs, int exitCode, string expected)
    {
        var (code, text) = await SearchAsync(async url =>
        {
            await WriteAsync(url);
            await (_runs == runs ? _stop.CancelAsync() : Task.CompletedTask);
            return new ProgramExit(0);
        });

        Assert.Equal(exitCode, code);
        Assert.StartsWith(expected, text, StringComparison.Ordinal);
    }

    private async Task<ProgramExit> WriteAsync(string url)
    {
        try
        {
            using var body = new StringContent("milk");
            using var response = await _http.PutAsync($"{url}/api/v1/data/cart", body);
            return new ProgramExit(0);
        }
        catch (HttpRequestException)
        {
            _failures++;
            return new ProgramExit(1, Errors: "Error: <closed>");
        }
    }

    private async Task<(int Code, string Text)> SearchAsync(Func<string, Task<ProgramExit>> program, int runs = 50)
    {
        await using var host = await TestClusterHost.StartAsync(
            (url, _, _) =>
            {
                _runs++;
                return program(url);
            },
            TimeSpan.FromMinutes(1));
        var hunt = new ProgramHunt(host.Execute, _ => { }, _time, _stop.Token);
        var verdict = await Task.Run(() => hunt.Search(TestClusterScenario.Parse(null), runs));
        await using var text = new StringWriter { NewLine = "\n" };
        return (new ProgramReport(["check"], _folder.Path, text, text).Print(verdict), text.ToString());
    }
}
