using System.Diagnostics;
using System.Diagnostics.Metrics;
using System.Text.RegularExpressions;
using DynamoKv.Tests.Storage;
using DynamoKv.Web.Cli;
using DynamoKv.Web.Hosting;
using static DynamoKv.Tests.Hosting.NodeHostHelpers;

namespace DynamoKv.Tests.Deployment;

/// <summary>Checks when the Prometheus alerts fire, and that they use only metrics that a node exports.</summary>
public sealed partial class AlertTests
{
    [Fact]
    public async Task Alert_rules_and_queries_use_only_metrics_that_a_node_exports()
    {
        var known = new HashSet<string>(StringComparer.Ordinal);
        using var listener = new MeterListener
        {
            InstrumentPublished = (instrument, _) =>
            {
                lock (known)
                {
                    known.Add(GetExportedName(instrument));
                }
            },
        };
        listener.Start();
        using var folder = new TemporaryFolder();
        await using var app = DynamoKvServer.Build([.. CommandLine.ParseArguments(["node", "--id=node-1", "--port=0", $"--data={folder.Path}"]).Arguments]);
        await WithTimeout(app.StartAsync(TestContext.Current.CancellationToken));
        await WithTimeout(app.StopAsync(TestContext.Current.CancellationToken));

        var rules = await File.ReadAllTextAsync(Repository.GetPath("deploy/alerts.yaml"), TestContext.Current.CancellationToken);
        string[] referenced = [.. MetricNameRegex().Matches(rules + string.Concat(ReadQueries()))
            .Select(match => match.Value.Replace("_bucket", "", StringComparison.Ordinal)).Distinct()];
        Assert.Equal(17, Regex.Count(rules, "- alert: "));
        lock (known)
        {
            Assert.Empty(referenced.Except(known));
        }

        Assert.True(referenced.Length >= 7, string.Join(", ", referenced));
    }

    [Fact]
    public async Task Alerts_fire_as_the_rule_tests_expect()
    {
        var tests = Repository.GetPath("DynamoKv.Tests/EndToEnd/Deployment/alert-rule-tests.yaml");
        using var promtool = Process.Start(
            new ProcessStartInfo(Requires.Promtool(), ["test", "rules", tests]) { RedirectStandardError = true })!;

        var errors = await promtool.StandardError.ReadToEndAsync(TestContext.Current.CancellationToken);
        await promtool.WaitForExitAsync(TestContext.Current.CancellationToken);

        Assert.True(promtool.ExitCode == 0, errors);
    }

    [Fact]
    public void The_rule_tests_run_each_query_of_the_manual()
    {
        var tests = File.ReadAllText(Repository.GetPath("DynamoKv.Tests/EndToEnd/Deployment/alert-rule-tests.yaml"));

        Assert.Equal(3, ReadQueries().Count(query => tests.Contains($"- expr: {query}\n", StringComparison.Ordinal)));
    }

    private static IEnumerable<string> ReadQueries() => File.ReadLines(Repository.GetPath("docs/operate/monitor.md"))
        .SkipWhile(line => line != "```promql").Skip(1).TakeWhile(line => line != "```");

    // Mirrors the naming rules of the Prometheus exporter.
    private static string GetExportedName(Instrument instrument) => instrument.Name.Replace('.', '_') + instrument.Unit switch
    {
        "s" => "_seconds",
        "By" => "_bytes",
        _ => "",
    } + (instrument is ObservableCounter<long> ? "_total" : "");

    [GeneratedRegex("dynamokv_[a-z_]+")]
    private static partial Regex MetricNameRegex();
}
