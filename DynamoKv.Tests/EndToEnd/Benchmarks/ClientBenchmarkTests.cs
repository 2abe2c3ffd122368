using DynamoKv.Benchmarks.ClientCost;
using DynamoKv.Tests.Processes;
using DynamoKv.Tests.Storage;

namespace DynamoKv.Tests.Benchmarks;

/// <summary>Runs a short version of the "client" benchmark, and tests its options.</summary>
[Collection(ProcessCollection.Name)]
public sealed class ClientBenchmarkTests
{
    [Fact]
    public async Task Every_feature_and_its_reference_succeed_over_HTTPS_with_a_token()
    {
        Requires.Linux("SSL_CERT_FILE");
        using var folder = new TemporaryFolder();
        using var output = new StringWriter();
        var options = ClientBenchmarkOptions.Parse(
            "--schemes https --callers 1 --rounds 1 --milliseconds 1 --warm-up 0".Split(' '));

        await new ClientBenchmark(output, options).RunAsync(folder.Path);

        var rows = output.ToString().Split('\n').Where(row => row.Contains("| https |", StringComparison.Ordinal));
        var features = ClientBenchmarkOptions.Usage.Split("references:")[1].Trim().Split('\n');
        Assert.Equal(
            features.Select(line => line.Trim().Split(' ')[0]), rows.Select(row => row.Split(' ')[1]).Distinct());
    }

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
