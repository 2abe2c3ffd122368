using DynamoKv.Benchmarks.Serving;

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
    public void Former_part_names_select_the_large_part_once() =>
        Assert.Equal(["large", "size"], Parse("size growth peers").Parts);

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

    [Theory]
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
    public void Invalid_arguments_are_rejected(string arguments, string message) => Assert.Contains(
        message, Assert.Throws<FormatException>(() => Parse(arguments)).Message, StringComparison.Ordinal);

    private static ServeOptions Parse(string arguments) => ServeOptions.Parse(arguments.Split(' '));
}
