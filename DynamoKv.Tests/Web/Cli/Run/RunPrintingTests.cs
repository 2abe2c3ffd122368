using System.Net;
using System.Text.RegularExpressions;
using DynamoKv.Web.Cli;

namespace DynamoKv.Tests.Cli.Run;

/// <summary>Tests what 'run' and 'merge' print in a terminal, and the report that they name.</summary>
public sealed class RunPrintingTests : IDisposable
{
    private const string Outage = """
        dynamokv: 2
        name: outage
        until: 3s
        settle: 1s
        cluster: { profile: plain, nodes: 3, quorum: { n: 3, r: 1, w: 3, sloppy: false } }
        workload: { clients: auto, rate: { open: 20/s } }
        faults: [ { id: out, at: 1s, for: 1s, crash: { node: C } } ]
        assert: [ { id: kept, kind: no_lost_acked_writes } ]
        sweep: { cluster.quorum.w: [2, 3] }
        charts: [operations_done]

        """;

    private const string Idle = "dynamokv: 1\nname: idle\nuntil: 1s\nsettle: 1s\n";

    private static readonly string[] DetailHeadings = ["As expected", "Success rate (95% CI)"];

    private readonly RunCommandWorkspace _workspace = new();

    private string Folder => _workspace.GetPath("out");

    public void Dispose() => _workspace.Dispose();

    [Slow]
    [Fact]
    public async Task A_terminal_gets_the_headline_the_impact_and_the_assertions()
    {
        var output = await RunAsync(Outage, 80, "--out", Folder);

        Assert.Contains(ReadHeadline(), output.Replace('\n', ' '), StringComparison.Ordinal);
        Assert.Contains("Failed writes", output, StringComparison.Ordinal);
        Assert.Matches("kept +no_lost_acked_writes", output);
        Assert.All(DetailHeadings, heading => Assert.DoesNotContain(heading, output, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData(60, 60)]
    [SlowData(80, 80)]
    [SlowData(120, 120)]
    [SlowData(0, 80)]
    public async Task Details_fit_the_terminal_and_omit_nothing(int reportedWidth, int width)
    {
        var fitted = await RunAsync(Outage, reportedWidth, "--details");
        var redirected = await RunAsync(Outage, terminalWidth: null);

        Assert.InRange(fitted.Split('\n').Max(line => line.Length), width - 20, width);
        Assert.Empty(ListWords(redirected).Except(ListWords(fitted)));
    }

    [Slow]
    [Fact]
    public async Task Redirected_output_has_every_table_and_ends_with_the_report()
    {
        var output = await RunAsync(Outage, terminalWidth: null, "--out", Folder, "--profile", "plain");

        Assert.All(DetailHeadings, heading => Assert.Contains(heading, output, StringComparison.Ordinal));
        Assert.Equal(
            $"\n{Read("summary.txt")}\nTables to load, such as with pandas: impact.csv, results.csv, means.csv, timeline.csv\n"
                + $"Report: {Path.Combine(Folder, "report.html")}\n",
            output);
    }

    [Fact]
    public async Task A_scenario_without_an_impact_table_shows_its_metrics()
    {
        var output = await RunAsync(Idle, 80, "--out", Folder);

        Assert.Contains("As expected", output, StringComparison.Ordinal);
        Assert.Contains("As expected", Read("report.html"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Without_a_folder_the_output_says_that_nothing_was_saved() =>
        Assert.StartsWith("Nothing was saved.", (await RunAsync(Idle, 80)).Split('\n')[^2], StringComparison.Ordinal);

    [Slow]
    [Fact]
    public async Task Merge_names_a_report_of_every_scenario()
    {
        await RunAsync(Outage, null, "--out", _workspace.GetPath("one"));
        await RunAsync(Idle, null, "--out", _workspace.GetPath("two"));

        var (_, output) = await RunCommandWorkspace.MergeWithOutputAsync(
            _workspace.GetPath("one"), _workspace.GetPath("two"), "--out", Folder);

        Assert.EndsWith($"Report: {Path.Combine(Folder, "report.html")}\n", output, StringComparison.Ordinal);
        Assert.Equal(["idle", "outage"], FindInReport("<h1>(.*?)</h1>"));
    }

    [Slow]
    [Theory]
    [InlineData("plain", "as in the paper")]
    [InlineData("production", "as real nodes")]
    public async Task The_conclusion_names_the_protocol(string profile, string name)
    {
        await RunAsync(Outage, null, "--out", Folder, "--profile", profile);

        Assert.EndsWith($" Protocol: {name}.\n", Read("conclusion.txt"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_assertion_with_any_expectation_counts_its_failures()
    {
        const string Scenario = """
            dynamokv: 1
            name: noticed
            until: 90s
            cluster: { nodes: 4 }
            faults: [{ id: stop, at: 30s, for: 55s, crash: { node: D } }]
            assert: [{ id: unnoticed, kind: nobody_suspects, node: D, expect: any }]
            repeat: 3
            """;
        await RunAsync(Scenario, null, "--out", Folder);

        Assert.Matches("unnoticed +nobody_suspects +3 +0 ", Read("summary.txt"));
    }

    [Fact]
    public async Task The_report_has_the_headline_the_table_the_charts_and_the_scenario()
    {
        await RunAsync(Outage, null, "--out", Folder, "--baseline");

        Assert.StartsWith(ReadHeadline(), Read("conclusion.txt"), StringComparison.Ordinal);
        Assert.EndsWith("Without the fault: 0%.", FindInReport("<dd>(.*?)</dd>")[0], StringComparison.Ordinal);
        Assert.Equal("Successful requests over time", FindInReport("<svg[^>]*>\n<title>(.*?)</title>")[0]);
        Assert.Equal([Outage], FindInReport("<pre[^>]*>(.*?)</pre>"));
        Assert.DoesNotMatch("<script|<link|src=", Read("report.html"));
        Assert.Contains("/manual/", Assert.Single(FindInReport("href=\"(.*?)\"")), StringComparison.Ordinal);
    }

    [Slow]
    [Fact]
    public async Task The_text_of_a_scenario_stays_text_in_the_report()
    {
        const string Text = "</title></pre><i>a & b</i> {{title}}";

        await RunAsync($"{Outage}title: '{Text}'\nsummary: '{Text}'\nexplanation: '{Text}'\n", null, "--out", Folder);

        Assert.DoesNotContain("<i>", Read("report.html"), StringComparison.Ordinal);
        Assert.Equal([Text, Text, Text], FindInReport("<(?:h1|p|p class=\"summary\")>(&lt;.*?)</"));
    }

    private static string[] ListWords(string text) => text.Split([' ', '\n'], StringSplitOptions.RemoveEmptyEntries);

    private string Read(string name) => File.ReadAllText(Path.Combine(Folder, name));

    private string ReadHeadline() => Assert.Single(FindInReport("<p class=\"headline\">(.+?)</p>"));

    private string[] FindInReport(string pattern) =>
    [
        .. Regex.Matches(Read("report.html"), pattern, RegexOptions.Singleline)
            .Select(match => WebUtility.HtmlDecode(match.Groups[1].Value)),
    ];

    private async Task<string> RunAsync(string scenario, int? terminalWidth, params string[] options)
    {
        var streams = new StandardStreams(() => Stream.Null, () => Stream.Null, () => terminalWidth is not null)
        {
            GetTerminalWidth = () => terminalWidth!.Value,
        };
        var path = _workspace.WriteScenario("source.yaml", scenario);
        var command = CommandLine.ParseArguments(["run", path, .. options]);
        await using var output = new StringWriter { NewLine = "\n" };
        var code = await (command with { Streams = streams })
            .InvokeAsync(output, TextWriter.Null, _ => null, TestContext.Current.CancellationToken);
        Assert.Equal(ExitCodes.Success, code);
        return output.ToString();
    }
}
