using System.Diagnostics;

namespace ClientCheck;

/// <summary>One of the manual's example services, which runs as a child process on a free loopback port.</summary>
internal sealed class ExampleService(Process process, Uri address) : IDisposable
{
    private const string ListeningPrefix = "Now listening on: ";

    public Uri Address => address;

    public static async Task<ExampleService> StartAsync(
        string program, LocalCluster cluster, string[] options, CancellationToken cancellationToken)
    {
        string[] arguments =
        [
            program, "--urls=http://127.0.0.1:0", .. options,
            .. cluster.Addresses.Select((node, index) => $"--DynamoKv:Nodes:{index}={node}"),
        ];
        var process = Process.Start(new ProcessStartInfo("dotnet", arguments)
        {
            RedirectStandardOutput = true,
            WorkingDirectory = Path.GetDirectoryName(program),
        })!;
        try
        {
            while (await process.StandardOutput.ReadLineAsync(cancellationToken) is { } line)
            {
                if (line.Split(ListeningPrefix) is [_, var listening])
                {
                    _ = process.StandardOutput.ReadToEndAsync(cancellationToken);
                    return new ExampleService(process, new Uri(listening));
                }
            }

            throw new CheckFailedException($"{Path.GetFileName(program)} exited before it was ready.");
        }
        catch
        {
            process.Kill();
            process.Dispose();
            throw;
        }
    }

    public void Dispose()
    {
        process.Kill();
        process.Dispose();
    }
}
