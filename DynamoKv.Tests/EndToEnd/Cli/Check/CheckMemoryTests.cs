using System.Diagnostics;
using DynamoKv.Tests.Storage;
using DynamoKv.Web.Cli;

namespace DynamoKv.Tests.Cli.Check;

/// <summary>Runs 'check' as a process with a heap of 64 MiB.</summary>
/// <remarks>With a heap of 36 MiB or less, the .NET 10 runtime can crash instead of throwing an exception.</remarks>
public sealed class CheckMemoryTests : IDisposable
{
    private const string Header = "client,call,key,value,start,end";

    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData(250_000)] // The text fits, but its operations do not.
    [InlineData(1_200_000)] // The text does not fit.
    public async Task Reports_a_file_that_does_not_fit(int rows)
    {
        var (code, errors) = await CheckAsync(CreateSequentialHistory(rows));

        Assert.Equal(ExitCodes.Inconclusive, code);
        Assert.Contains("ops.csv: The history is too large to check in 64 MiB", errors, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Reports_a_search_that_does_not_fit()
    {
        // Every order of the concurrent writes must be tried, because no order explains the two last reads.
        var writes = Enumerable.Range(0, 40).Select(row => $"c{row},write,k,{row % 20},0,10");

        var (code, errors) = await CheckAsync([.. writes, "ann,read,k,1,11,12", "ann,read,k,2,13,14"]);

        Assert.Equal(ExitCodes.Inconclusive, code);
        Assert.Contains("42 operations", errors, StringComparison.Ordinal);
        Assert.Contains("lower --steps", errors, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Checks_a_file_that_fits() =>
        Assert.Equal(ExitCodes.Success, (await CheckAsync(CreateSequentialHistory(100))).Code);

    private static IEnumerable<string> CreateSequentialHistory(int rows) => Enumerable.Range(0, rows)
        .Select(row => $"ann,{(row % 2 == 0 ? "write" : "read")},k,{row / 2},{2 * row},{(2 * row) + 1}");

    private async Task<(int Code, string Errors)> CheckAsync(IEnumerable<string> rows)
    {
        var token = TestContext.Current.CancellationToken;
        var file = Path.Combine(_folder.Path, "ops.csv");
        await File.WriteAllLinesAsync(file, rows.Prepend(Header), token);
        var program = Path.Combine(AppContext.BaseDirectory, "DynamoKv.Web.dll");
        var start = new ProcessStartInfo("dotnet", [program, "check", file, "--only", "linearizable"])
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            Environment = { ["DOTNET_GCHeapHardLimit"] = "0x4000000" },
        };

        using var process = Process.Start(start)!;
        var output = process.StandardOutput.ReadToEndAsync(token);
        var errors = await process.StandardError.ReadToEndAsync(token);
        await Task.WhenAll(output, process.WaitForExitAsync(token));
        return (process.ExitCode, errors);
    }
}
