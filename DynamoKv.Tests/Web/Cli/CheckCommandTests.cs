// Tests the exit codes, output and argument validation of the 'check' command.
using System.Text.Json;
using DynamoKv.Engine.Checking.Histories.Recorded;
using DynamoKv.Tests.Storage;
using DynamoKv.Web.Cli;
using DynamoKv.Web.Cli.Check;
using DynamoKv.Web.Hosting.Configuration;

namespace DynamoKv.Tests.Cli;

public sealed class CheckCommandTests : IDisposable
{
    private const string StaleReadHistory = "client,call,key,value,start,end\nann,put,<b>x</b>,1,0,1\nann,put,<b>x</b>,2,2,3\nbob,get,<b>x</b>,1,4,5\nbob,get,<b>x</b>,2,6,7\n";

    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("", ExitCodes.Failure, "linearizable {10}fail {9}Read bob-1 returned '1'")]
    [InlineData("--only read_your_writes", ExitCodes.Inconclusive, "read_your_writes +not checked +No client read a key")]
    [InlineData("--only monotonic_reads,no_lost_acked_writes", 0, @"monotonic_reads +pass +.*\b1 read\b")]
    [InlineData("--only monotonic_reads,monotonic_writes", ExitCodes.Inconclusive, "monotonic_writes +not checked")]
    [InlineData("--only stale_reads --max-stale 50%", 0, @"stale_reads +pass +1 of 2 reads .*\(50%\)")]
    [InlineData("--only stale_reads --max-stale 49.9%", ExitCodes.Failure, @"missed writes: 1 missed: 1\.")]
    [InlineData("--only linearizable --steps 1", ExitCodes.Inconclusive, "linearizable +unknown +.*after 1 step")]
    public async Task Exit_code_reflects_the_check_verdicts(string arguments, int code, string pattern)
    {
        var check = await RunCheckAsync([WriteHistoryFile("h.csv", StaleReadHistory), .. arguments.Split(' ', StringSplitOptions.RemoveEmptyEntries)]);

        Assert.Matches(pattern, check.Output);
        Assert.Equal(code, check.Code);
        Assert.Matches(@"^Read .*h\.csv as CSV: 4 operations\.\n(  .*\n)*\z", check.Errors); // Only the reading report.
    }

    [Fact]
    public async Task Prints_the_reading_report_on_standard_error_without_control_characters()
    {
        var path = WriteHistoryFile("h.txt", """
            {"process": 0, "type": "invoke", "f": "read", "\u001b[2J": 1}
            {"process": 0, "type": "ok", "f": "read"}
            """);

        var check = await RunCheckAsync([path, "--json"]);

        using var json = JsonDocument.Parse(check.Output);
        var summary = json.RootElement.GetProperty("about").GetString();
        Assert.StartsWith("Jepsen JSON: 1 operation", summary, StringComparison.Ordinal);
        Assert.StartsWith($"Read {path} as Jepsen JSON: 1 operation.\n", check.Errors, StringComparison.Ordinal);
        Assert.EndsWith("\n  Ignored fields: ?[2J.\n", check.Errors, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Writes_the_verdicts_as_json_and_the_counterexample_as_html()
    {
        var check = await RunCheckAsync([WriteHistoryFile("h.csv", StaleReadHistory), "--json", "--out", Path.Combine(_folder.Path, "out")]);

        using var json = JsonDocument.Parse(check.Output);
        var first = json.RootElement.GetProperty("verdicts")[0];
        Assert.Equal(
            ("linearizable", "fail", true), (first.GetProperty("kind").GetString(), first.GetProperty("outcome").GetString(), first.GetProperty("answerable").GetBoolean()));
        Assert.Equal([3, 4], first.GetProperty("lines").EnumerateArray().Select(line => line.GetInt32()));
        Assert.Equal(
            1, json.RootElement.GetProperty("stale_reads").GetProperty("by_versions")[0].GetProperty("reads").GetInt32());
        Assert.Equal(check.Output, await ReadAsync("check.json"));
        var page = await ReadAsync("check.html");
        Assert.Contains("<h2>linearizable, regular, stale_reads</h2>", page, StringComparison.Ordinal);
        // The marker for the counterexample's second step.
        Assert.Contains(">2</text>", page, StringComparison.Ordinal);
        Assert.DoesNotContain("<b>x</b>", page, StringComparison.Ordinal);

        Task<string> ReadAsync(string name) => File.ReadAllTextAsync(Path.Combine(_folder.Path, "out", name), TestContext.Current.CancellationToken);
    }

    [Fact]
    public async Task Open_option_prints_the_report_path_when_no_browser_is_available()
    {
        Requires.NoDisplay(BrowserLauncher.HasDisplay);
        var check = await RunCheckAsync([WriteHistoryFile("h.csv", StaleReadHistory), "--open"]);

        var page = check.Errors.Split("Open ")[^1].Split(" manually")[0];
        Assert.Contains("<h2>linearizable", await File.ReadAllTextAsync(page, TestContext.Current.CancellationToken), StringComparison.Ordinal);
        Directory.Delete(Path.GetDirectoryName(page)!, recursive: true);
    }

    [Fact]
    public async Task A_malformed_history_is_reported_with_the_line_and_column()
    {
        var truncatedPath = WriteHistoryFile("h.edn", "[{:process 0");
        var truncated = await RunCheckAsync([truncatedPath]);
        Assert.Equal((ExitCodes.Inconclusive, ""), (truncated.Code, truncated.Output));
        Assert.StartsWith($"{truncatedPath}: line 1, column 2 ", truncated.Errors, StringComparison.Ordinal);
        Assert.Matches(@"^.*Jepsen EDN.*'\}' is missing.*\n\z", truncated.Errors);

        var ansi = Path.Combine(_folder.Path, "ansi.csv");
        await File.WriteAllTextAsync(ansi, StaleReadHistory.Replace("bob", "b\u00F6b", StringComparison.Ordinal), Encoding.Latin1, TestContext.Current.CancellationToken);
        var undecodable = await RunCheckAsync([ansi]);
        Assert.Equal((ExitCodes.Inconclusive, ""), (undecodable.Code, undecodable.Output));
        Assert.StartsWith($"{ansi}: line 4, column 2: ", undecodable.Errors, StringComparison.Ordinal);
        Assert.Matches(@"^.*0xF6.*UTF-8.*\n\z", undecodable.Errors);

        await File.WriteAllTextAsync(ansi, StaleReadHistory, Encoding.Unicode, TestContext.Current.CancellationToken);
        Assert.Equal(ExitCodes.Failure, (await RunCheckAsync([ansi])).Code);
    }

    [Fact]
    [Limit("History file for check")]
    public async Task Rejects_a_history_larger_than_1_GiB_before_reading_it()
    {
        var path = Path.Combine(_folder.Path, "large.csv");
        await using (var file = File.Create(path))
        {
            file.SetLength(RecordedHistory.MaxBytes + 1L);
        }

        var error = await Assert.ThrowsAsync<SettingException>(() => RunCheckAsync([path]));

        Assert.Matches("large.csv' is larger than the limit of 1,024 MiB. Split the history by key", error.Message);
    }

    [Theory]
    [InlineData("history file.*check --help")]
    [InlineData("'nowhere.csv' does not exist", "nowhere.csv")]
    [InlineData("'b'.*only one file", "a", "b")]
    [InlineData("'--jsn'.*Did you mean '--json'", "a", "--jsn")]
    [InlineData("--start requires a value.*check --help", "a", "--start")]
    [InlineData("'min' for --unit.*s, ms, us, ns", "a", "--unit", "min")]
    [InlineData("'xml' for --format.*run, csv, jepsen", "a", "--format", "xml")]
    [InlineData("'2' for --max-stale.*0% to 100%", "a", "--max-stale", "2")]
    [InlineData("'0' for --steps.* 1 to 10000000000", "a", "--steps", "0")]
    [InlineData("'linearisable'.*Did you mean 'linearizable'", "a", "--only", "regular,linearisable")]
    public async Task Invalid_check_arguments_are_rejected_with_a_specific_message(string pattern, params string[] arguments) =>
        Assert.Matches(pattern, (await Assert.ThrowsAsync<SettingException>(() => RunCheckAsync(arguments))).Message);

    [Fact]
    public async Task Help_lists_every_consistency_property()
    {
        var help = await RunCheckAsync(["--help"]);

        Assert.All(RecordedJudge.Kinds, kind => Assert.Contains(kind, help.Output, StringComparison.Ordinal));
    }

    private string WriteHistoryFile(string name, string text)
    {
        File.WriteAllText(Path.Combine(_folder.Path, name), text);
        return Path.Combine(_folder.Path, name);
    }

    private static async Task<(int Code, string Output, string Errors)> RunCheckAsync(string[] arguments)
    {
        using var output = new StringWriter { NewLine = "\n" };
        using var errors = new StringWriter { NewLine = "\n" };
        return (await CliRunner.RunAsync(["check", .. arguments], output, errors), output.ToString(), errors.ToString());
    }
}
