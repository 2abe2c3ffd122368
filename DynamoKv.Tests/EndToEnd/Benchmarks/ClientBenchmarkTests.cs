using DynamoKv.Benchmarks.ClientCost;

namespace DynamoKv.Tests.Benchmarks;

/// <summary>Tests the options of the "client" benchmark.</summary>
public sealed class ClientBenchmarkTests
{
    [Theory]
    [InlineData("json", "Unknown option 'json'")]
    [InlineData("--features get,gets", "'gets'")]
    [InlineData("--callers 0", "from 1 to")]
    [InlineData("--rounds", "--rounds requires")]
    [InlineData("--features list --sizes large", "Omit --sizes")]
    public void Invalid_arguments_are_refused(string arguments, string expected)
    {
        var error = Assert.Throws<FormatException>(() => ClientBenchmarkOptions.Parse(arguments.Split(' ')));

        Assert.Contains(expected, error.Message, StringComparison.Ordinal);
    }
}
