using DynamoKv.Benchmarks.Serving;
using DynamoKv.Benchmarks.Serving.Bulk;
using DynamoKv.Benchmarks.Serving.Scaling;

namespace DynamoKv.Tests.Benchmarks;

/// <summary>Tests the arguments of the "serve" benchmark.</summary>
public sealed class ServeOptionsTests
{
    [Fact]
    public void By_default_the_million_key_part_runs_first()
    {
        var options = ServeOptions.Parse([]);

        Assert.Equal(("large", 1_000_000), (options.Parts[0], options.Keys));
    }

    [Fact]
    public void A_repeated_part_is_selected_once() =>
        Assert.Equal(["large", "size"], Parse("size large large").Parts);

    [Fact]
    public void An_explicit_option_overrides_quick_in_any_order()
    {
        var options = Parse("--rounds 7 --quick");

        Assert.Equal((7, TimeSpan.FromSeconds(2)), (options.Rounds, options.RoundDuration));
    }

    [Fact]
    public void Lists_keep_their_order()
    {
        var options = Parse("large --workloads batches,puts --against old/DynamoKv.Web.dll,valkey");

        Assert.Equal([Workload.Batches, Workload.Puts], options.Workloads);
        Assert.Equal(["old/DynamoKv.Web.dll", "valkey"], options.Baselines);
    }

    [Fact]
    public void Batched_gets_select_only_the_single_node() =>
        Assert.Equal(["size"], Parse("large size --workloads batched-gets").Parts);

    [Fact]
    public void Overload_accepts_its_options()
    {
        var options = Parse("overload --cores 1 --connections 40 --chart load.svg --against old/DynamoKv.Web.dll");

        Assert.Equal([1], options.Cores);
        Assert.Equal(40, options.Connections);
        Assert.Equal("load.svg", options.ChartPath);
        Assert.Equal(["old/DynamoKv.Web.dll"], options.OtherBuilds);
    }

    [Fact]
    public void Bulk_measures_small_and_large_values_unless_a_size_is_given()
    {
        Assert.Equal([250, 100_000], Parse("bulk").BulkDataSets.Select(data => data.ValueBytes));
        Assert.Equal([new BulkDataSet(5_000, 250)], Parse("bulk --keys 5000").BulkDataSets);
        Assert.Equal([new BulkDataSet(2_000, 100_000)], Parse("bulk --value-size 100000").BulkDataSets);
    }

    [Fact]
    public void Recovery_accepts_a_few_large_values_its_rows_and_another_build()
    {
        var options = Parse("recovery --keys 50 --value-size 1000000 --workloads hints,join --build old.dll");

        Assert.Equal(("recovery", 50, "old.dll"), (options.Parts.Single(), options.Keys, options.Build));
    }

    [Fact]
    public void Cluster_sizes_keep_their_order() => Assert.Equal(
        [new ScalingLayout(1, 9), new ScalingLayout(2, 4), new ScalingLayout(1, 3)],
        Parse("scaling --nodes 9,2x4,3").Layouts);

    [Fact]
    public void Scaling_accepts_a_load_tls_and_another_build()
    {
        var options = Parse("scaling --per-node 240 --tls --against old/DynamoKv.Web.dll");

        Assert.Equal(240, options.ConnectionsPerNode);
        Assert.True(options.UsesTls);
        Assert.Equal(["old/DynamoKv.Web.dll"], options.OtherBuilds);
    }

    [Fact]
    public void A_part_without_a_selected_workload_is_skipped() =>
        Assert.Equal(["overload"], Parse("large overload scaling --workloads ledger").Parts);

    [Fact]
    public void Soak_runs_only_on_request()
    {
        Assert.DoesNotContain("soak", ServeOptions.Parse([]).Parts);
        Assert.Equal(["soak"], Parse("soak").Parts);
        Assert.Equal((45, 2), (Parse("soak").SoakMinutes, Parse("soak --minutes 2").SoakMinutes));
    }

    [Theory]
    [InlineData("--minutes 5", "--minutes applies only to soak")]
    [InlineData("soak large", "soak runs without other parts")]
    [InlineData("soak --rounds 2", "its only option is --minutes")]
    [InlineData("--keys", "--keys requires a value")]
    [InlineData("--against --quick", "--against requires a value")]
    [InlineData("--against valkey,", "without empty items")]
    [InlineData("--rounds 0", "--rounds requires a whole number")]
    [InlineData("--seconds many", "--seconds requires a whole number")]
    [InlineData("--keys 100000001", "--keys requires a whole number")]
    [InlineData("--key 5000", "Unknown option '--key'")]
    [InlineData("--workloads scans", "Unknown workload 'scans'")]
    [InlineData("huge", "Unknown part 'huge'")]
    [InlineData("size --against etcd", "--against applies only to large")]
    [InlineData("trouble --against etcd", "--against etcd applies only to large")]
    [InlineData("overload --workloads client-puts", "Unknown workload 'client-puts'")]
    [InlineData("scaling --connections 90", "--connections applies only to overload")]
    [InlineData("overload --per-node 240", "--per-node applies only to scaling")]
    [InlineData("large --value-size 100", "--value-size applies only to bulk")]
    [InlineData("bulk --rounds 3", "it has no rounds")]
    [InlineData("recovery --quick", "it has no rounds")]
    [InlineData("bulk --keys 999", "--keys requires at least 1000")]
    [InlineData("bulk --build old.dll", "--build applies only to recovery")]
    [InlineData("scaling --nodes 2", "--nodes requires a whole number")]
    [InlineData("scaling --nodes 3x2", "--nodes requires a whole number")]
    [InlineData("large --tls", "--tls applies only to scaling")]
    [InlineData("scaling --chart load.svg", "--chart applies only to overload")]
    [InlineData("overload --nodes 3,9", "takes one size")]
    [InlineData("overload --cores 3", "--cores requires a whole number")]
    [InlineData("overload --workloads ledger --chart load.svg", "do not apply to the ledger")]
    [InlineData("overload --against a.dll,b.dll --chart load.svg", "only one other build")]
    public void Invalid_arguments_are_rejected(string arguments, string message) => Assert.Contains(
        message, Assert.Throws<FormatException>(() => Parse(arguments)).Message, StringComparison.Ordinal);

    private static ServeOptions Parse(string arguments) => ServeOptions.Parse(arguments.Split(' '));
}
