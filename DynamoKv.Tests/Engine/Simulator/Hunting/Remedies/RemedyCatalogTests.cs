using DynamoKv.Engine.Hunting.Remedies;
using DynamoKv.Engine.Scenarios;

namespace DynamoKv.Tests.Hunting.Remedies;

/// <summary>Tests which remedies are chosen for an assertion, and what they change.</summary>
public sealed class RemedyCatalogTests
{
    private const string WeakCluster = """
        quorum: { n: 3, r: 1, w: 1 }, versions: { mode: last_write_wins }, buffered_writes: on, read_repair: off
        """;

    [Theory]
    [InlineData("", "stale_reads", "Strict quorum|R = N|W = N")]
    [InlineData("quorum: { r: 1, w: 1 }", "regular", "Strict quorum|R + W > N|Strict quorum and R + W > N|R = N|W = N")]
    [InlineData("quorum: { sloppy: false }", "linearizable", "R = N|W = N|Synchronous read repair")]
    [InlineData("quorum: { r: 3, w: 3 }, hints: off", "stale_reads", "")]
    [InlineData("versions: { mode: vector_clock, max_entries: 2 }", "no_false_siblings", "Dotted version vectors")]
    [InlineData("", "availability", "Client retries|R = W = 1|Client retries and R = W = 1")]
    [InlineData(WeakCluster, "pbs_matches", "")]
    public void Only_relevant_remedies_that_change_the_scenario_are_chosen(string cluster, string kind, string names)
    {
        var file = Parse(cluster, kind);

        Assert.Equal(names, string.Join('|', Choose(file).Select(remedy => remedy.Name)));
    }

    [Theory]
    [InlineData(WeakCluster, "linearizable")]
    [InlineData(WeakCluster, "no_lost_acked_writes")]
    [InlineData(WeakCluster, "no_resurrection")]
    [InlineData(WeakCluster, "converged")]
    [InlineData("hints: off, anti_entropy: off", "converged")]
    [InlineData("quorum: { pr: 1, pw: 1, sloppy: false }", "availability")]
    public void The_printed_settings_make_the_same_change_as_the_remedy(string cluster, string kind)
    {
        var remedies = Choose(Parse(cluster, kind));

        Assert.NotEmpty(remedies);
        Assert.All(remedies, remedy =>
        {
            var axes = remedy.Settings.Replace(", cluster.", "\ncluster.", StringComparison.Ordinal)
                .Replace(", workload.", "\nworkload.", StringComparison.Ordinal)
                .Split('\n').Select(setting => setting.Split(": ", 2)).Select(field => $"  {field[0]}: [{field[1]}]");
            var edited = SweepCells.Of(Parse(cluster, kind, extra: $"sweep:\n{string.Join('\n', axes)}")).Single().File;

            Assert.Equal(ScenarioWriter.Write(edited), ScenarioWriter.Write(remedy.Apply(Parse(cluster, kind))));
        });
    }

    [Fact]
    public void Request_options_do_not_defeat_a_remedy()
    {
        var file = Parse("quorum: { sloppy: false }", "stale_reads", workload: """
            clients: 1, request: { r: 1, sloppy: true },
              script: [ { at: 1s, id: w1, client: ann, put: { key: k, value: v, n: 1, w: 1 } } ]
            """);

        var remedy = Choose(file).Single(candidate => candidate.Name == "Strict quorum and R + W > N");
        var changed = remedy.Apply(file).Workload!;

        Assert.Equal(new RequestOptions(Read: 2, IsSloppy: false), changed.Request);
        Assert.Equal(new RequestOptions(Write: 2, Replicas: 3), changed.Script[0].Options);
        Assert.Contains("also in requests", remedy.Settings, StringComparison.Ordinal);
    }

    [Fact]
    public void A_quorum_never_exceeds_the_replication_factor_of_a_shrunk_failure()
    {
        var remedy = Choose(Parse("", "stale_reads")).Single(candidate => candidate.Name == "W = N");

        var changed = remedy.Apply(Parse("quorum: { n: 2, r: 1, w: 1 }", "stale_reads"));

        Assert.Equal(new Quorum(2, 1, 2), changed.Cluster.Node.Quorum);
    }

    private static ImmutableArray<Remedy> Choose(ScenarioFile file) => RemedyCatalog.Choose(file, file.Assertions[0]);

    private static ScenarioFile Parse(string cluster, string kind, string workload = "clients: 1", string extra = "") =>
        ScenarioReader.Require($$"""
            dynamokv: 1
            name: remedies
            cluster: { {{cluster}} }
            workload: { {{workload}} }
            assert: [ { id: a1, kind: {{kind}} } ]
            {{extra}}
            """);
}
