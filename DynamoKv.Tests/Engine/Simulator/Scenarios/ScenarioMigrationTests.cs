using DynamoKv.Engine.Challenges;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Running;
using DynamoKv.Engine.Scenarios.Text;

namespace DynamoKv.Tests.Scenarios;

/// <summary>Tests that files in format 1 keep their results, and that format 2 has its own defaults.</summary>
public sealed class ScenarioMigrationTests
{
    private const string Defaults = """
        name: defaults
        workload: { clients: 2 }
        faults: [ { id: f, at: 500ms, for: 1s, slow: { node: A, by: 80ms } } ]
        """;

    private const string Retries = """
        name: retries
        workload: { clients: 2, retry: { timeout: 50ms } }
        faults: [ { id: f, at: 500ms, for: 1s, pause: { node: A } } ]
        """;

    private const string SweptRetry = """
        name: sweptretry
        workload: { clients: 2 }
        faults: [ { id: f, at: 500ms, for: 1s, pause: { node: A } } ]
        sweep: { workload.retry.timeout: [50ms] }
        """;

    private const string SweptSections = """
        name: sweptsections
        faults: [ { id: f, at: 500ms, for: 1s, pause: { node: A } } ]
        sweep: { cluster: [ { hints: off } ], workload: [ { clients: 2, retry: { timeout: 50ms } } ] }
        """;

    private const string SweptNodes = """
        name: sweptnodes
        workload: { clients: 2 }
        faults: [ { id: f, at: 500ms, for: 1s, partition: { groups: [[A, B], [C, D, E]] } } ]
        sweep: { cluster.nodes: [7] }
        """;

    /// <summary>The cell names and the logs are those of release 0.11.0, apart from reworded messages.</summary>
    [Theory]
    [InlineData(Defaults, "a2c4bd3f328278fb", "")]
    [InlineData(Retries, "957d534487431bfa", "")]
    [InlineData(SweptRetry, "957d534487431bfa", "timeout = 50ms")]
    [InlineData(SweptSections, "24b395cdf17aa21e", "cluster = { hints: off }, workload = { clients: 2, retry: { timeout: 50ms } }")]
    [InlineData(SweptNodes, "e5faa03696dde98b", "nodes = 7")]
    public void A_file_in_format_1_keeps_its_result(string fields, string hash, string cell)
    {
        var file = Read(1, fields);
        var written = ScenarioWriter.Write(file);

        Assert.Equal(cell, SweepCells.Of(file)[0].Title);
        Assert.StartsWith(hash, Run(file), StringComparison.Ordinal);
        Assert.StartsWith("dynamokv: 2\n", written, StringComparison.Ordinal);
        Assert.StartsWith(hash, Run(ScenarioReader.Require(written)), StringComparison.Ordinal);
        Assert.NotEqual(Run(file), Run(Read(2, fields)));
    }

    [Theory]
    [InlineData("sweep: { workload.retry.max: [1] }", "timeouts")]
    [InlineData("sweep: { Workload.Retry: [ { max: 1 } ] }", "timeouts")]
    [InlineData("sweep: { workload: [ { clients: 1 } ], workload.retry.max: [1] }", "timeouts")]
    [InlineData("sweep: { workload.retry: [ { policy: dotnet_client } ], workload.retry.max: [1] }", "dotnet_client")]
    [InlineData("sweep: { workload.retry.policy: [dotnet_client], workload.retry.max: [1] }", "dotnet_client")]
    public void A_sweep_that_adds_retries_keeps_its_policy(string sweep, string policy)
    {
        var file = Read(1, $"name: a\nworkload: {{ clients: 1 }}\n{sweep}");
        var expected = Read(1, $"name: a\nworkload: {{ clients: 1, retry: {{ policy: {policy} }} }}").Workload!.Retry;

        Assert.Null(file.Workload!.Retry);
        Assert.All(
            [file, ScenarioReader.Require(ScenarioWriter.Write(file))],
            one => Assert.Equal(expected, SweepCells.Of(one)[0].File.Workload!.Retry));
    }

    [Fact]
    public void A_challenge_setting_that_adds_retries_keeps_its_policy()
    {
        var setting = new FixItSetting
        {
            Id = "retries",
            Path = "workload.retry.max",
            Choices = ["1"],
            Values = [YamlText.ParseValue("1")],
            Start = "1",
        };

        var (file, _) = FixItScenario.Configure(
            Read(1, "name: a\nworkload: { clients: 1 }"), new FixIt { Settings = [setting] }, ChallengeAnswer.Empty.Settings);

        Assert.Contains("policy: timeouts", ScenarioWriter.Write(file!), StringComparison.Ordinal);
    }

    [Fact]
    public void Format_2_has_the_defaults_of_real_nodes()
    {
        var file = Read(2, $"{Retries}\nsweep: {{ cluster.nodes: [7] }}");

        Assert.Equal(
            (ProtocolProfile.Production, false, true),
            (file.Cluster.Profile, file.Cluster.SlowNodesQueue, file.AdaptsToSweep));
        Assert.True(file.Workload!.Retry!.FollowsDotNetClient);
    }

    [Theory]
    [InlineData("name: a\ncluster:\n  quorum: { r: 9 }\n  porfile: plain")]
    [InlineData("name: a\nworkload:\n  clients: 1\n  retry: { max: -1 }")]
    [InlineData("name: a\ncluster: 5")]
    [InlineData("name: a\nsweep:\n  cluster:\n    - { hints: off }\n    - { hints: 3 }")]
    public void Errors_have_the_same_text_and_place_in_both_formats(string fields)
    {
        var problems = ScenarioReader.Read(GetText(1, fields)).Problems;

        Assert.NotEmpty(problems);
        Assert.Equal(ScenarioReader.Read(GetText(2, fields)).Problems.ToList(), problems.ToList());
    }

    [Theory]
    [InlineData("name: a", "cluster.profile")]
    [InlineData("name: a\ncluster: { profile: plain }")]
    [InlineData("name: a\nsweep: { cluster.profile: [plain, production] }")]
    [InlineData(Defaults, "cluster.profile", "cluster.slow_nodes_queue")]
    [InlineData(SweptRetry, "cluster.profile", "workload.retry.policy")]
    [InlineData(SweptSections, "cluster.profile", "workload.retry.policy")]
    [InlineData(SweptNodes, "cluster.profile", "adapt_to_sweep")]
    public void The_notice_lists_only_the_defaults_that_the_file_relies_on(string fields, params string[] expected)
    {
        string[] all = ["cluster.profile", "workload.retry.policy", "adapt_to_sweep", "cluster.slow_nodes_queue"];

        var notice = ScenarioMigration.DescribeChanges(Read(1, fields), Encoding.UTF8.GetBytes(GetText(1, fields)))!;

        Assert.Equal(expected, all.Where(path => notice.Contains(path, StringComparison.Ordinal)));
    }

    private static string GetText(int format, string fields) =>
        string.Create(CultureInfo.InvariantCulture, $"dynamokv: {format}\nuntil: 2s\nsettle: 1s\n{fields}\n");

    private static ScenarioFile Read(int format, string fields) => ScenarioReader.Require(GetText(format, fields));

    private static string Run(ScenarioFile file) => ScenarioRunner.RunToEnd(SweepCells.Of(file)[0].File, file.Seed).Hash;
}
