using DynamoKv.Client;

namespace DynamoKv.Benchmarks.ClientCost;

/// <summary>Implements "client", which compares the features of DynamoKvClient with a bare HttpClient.</summary>
internal static class ClientCostCommand
{
    /// <summary>Returns 0 on success, 1 if a node or a request fails, or 2 for invalid arguments.</summary>
    public static async Task<int> RunAsync(string[] arguments)
    {
        if (arguments.Contains("--help"))
        {
            await Console.Out.WriteLineAsync(ClientBenchmarkOptions.Usage);
            return 0;
        }

        ClientBenchmarkOptions options;
        try
        {
            options = ClientBenchmarkOptions.Parse(arguments[1..]);
        }
        catch (FormatException error)
        {
            await Console.Error.WriteLineAsync($"{error.Message}\n\n{ClientBenchmarkOptions.Usage}");
            return 2;
        }

        if (options.Schemes.Contains(Uri.UriSchemeHttps) && !OperatingSystem.IsLinux())
        {
            await Console.Error.WriteLineAsync(
                "HTTPS needs Linux, where SSL_CERT_FILE makes the nodes trust each other. Add --schemes http.");
            return 2;
        }

        var folder = Directory.CreateTempSubdirectory("dynamokv-client-");
        try
        {
            await new ClientBenchmark(Console.Out, options).RunAsync(folder.FullName);
            return 0;
        }
        catch (Exception error) when (error is DynamoKvException or HttpRequestException or InvalidOperationException)
        {
            await Console.Error.WriteLineAsync(error.Message);
            return 1;
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }
}
