using System.Collections.Concurrent;
using System.Diagnostics;
using System.Text.Json;
using Dapper;
using DynamoKv.Tests.Storage;
using DynamoKv.Web.Hosting;
using DynamoKv.Web.RealRuns.Processes;
using DynamoKv.Web.Sessions.Hosting;
using Microsoft.Data.Sqlite;
using static DynamoKv.Tests.Hosting.NodeHostHelpers;

namespace DynamoKv.Tests.Hosting.Startup;

/// <summary>Checks what a server process writes to standard output when it starts.</summary>
public sealed class ProcessOutputTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();
    private readonly List<Process> _processes = [];

    private static string ExampleProgram => ExampleRequests.ForThisSystem.Program;

    public void Dispose()
    {
        foreach (var process in _processes)
        {
            process.Kill();
            process.WaitForExit(Eventually.Timeout);
            process.Dispose();
        }

        _folder.Dispose();
    }

    [Fact]
    public async Task The_simulator_prints_its_address_and_example_commands_at_startup()
    {
        var lines = await StartAsync("Press Ctrl+C", "--port=0");

        var address = Assert.Single(lines, line => line.Contains(" is listening on ", StringComparison.Ordinal)).Split(' ')[^1];
        Assert.Contains($"Open {address} in a browser, or try these commands:", lines);
        Assert.Contains(StartupMessageService.FormatPutExample(address, needsToken: false), lines);
        Assert.Contains(StartupMessageService.FormatGetExample(address, needsToken: false), lines);
        Assert.DoesNotContain(lines, line => line.Contains("Microsoft.Hosting.Lifetime", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Every_line_is_json_when_json_logging_is_configured()
    {
        var lines = await StartAsync($"{ExampleProgram} http", "--port=0", "--Logging:Console:FormatterName=json");

        var messages = lines.Select(line => JsonElement.Parse(line).GetProperty("Message").GetString()!).ToList();
        Assert.Equal(2, messages.Count(message => message.StartsWith($"{ExampleProgram} ", StringComparison.Ordinal)));
    }

    [Fact]
    public async Task A_killed_node_logs_the_unclean_shutdown_and_its_recovery()
    {
        var port = FreePorts.FindConsecutive(1)[0];
        string[] node = ["node", "--id=node-1", $"--port={port}", "--node-port=0", "--DynamoKv:Quorum:N=1"];
        var first = await StartAsync($"{ExampleProgram} http", node);
        Assert.Contains(StartupMessageService.FormatGetExample($"http://localhost:{port}", needsToken: false), first);
        using var client = new HttpClient();
        using var body = new StringContent("""{"value": "milk"}""", Encoding.UTF8, "application/json");
        using var put = await WithTimeout(client.PutAsync(
            new Uri($"http://127.0.0.1:{port}/api/v1/data/cart"), body, TestContext.Current.CancellationToken));
        put.EnsureSuccessStatusCode();
        _processes[0].Kill();
        await WithTimeout(_processes[0].WaitForExitAsync(TestContext.Current.CancellationToken));
        var unflushedRows = CountUnflushedRows(); // An idle node may flush the row before it is killed.

        var second = await StartAsync("Node node-1 started", node);

        Assert.Single(second, line => line.Contains("Node node-1 was not shut down cleanly", StringComparison.Ordinal));
        Assert.EndsWith(
            $"passed. Rows replayed: {unflushedRows}. Keys stored: 1.",
            Assert.Single(second, line => line.Contains("Recovery of node node-1 completed", StringComparison.Ordinal)),
            StringComparison.Ordinal);
    }

    // Reads a copy, because opening the database would recover its write-ahead log.
    private long CountUnflushedRows()
    {
        using var copy = new TemporaryFolder();
        foreach (var file in Directory.GetFiles(Path.Combine(_folder.Path, "node-1"), "replica.db*"))
        {
            File.Copy(file, Path.Combine(copy.Path, Path.GetFileName(file)));
        }

        var database = Path.Combine(copy.Path, "replica.db");
        using var connection = new SqliteConnection($"Data Source={database};Pooling=false");
        return connection.QuerySingle<long>("SELECT count(*) FROM log");
    }

    // Starts the server and returns its output through the first line that contains the given text.
    private async Task<string[]> StartAsync(string lastLine, params string[] arguments)
    {
        var program = Path.Combine(AppContext.BaseDirectory, "DynamoKv.Web.dll");
        var start = new ProcessStartInfo("dotnet", [program, .. arguments, $"--data={_folder.Path}"]) { RedirectStandardOutput = true };
        var lines = new ConcurrentQueue<string>();
        var seen = new TaskCompletionSource<string[]>(TaskCreationOptions.RunContinuationsAsynchronously);
        var process = Process.Start(start)!;
        _processes.Add(process);
        process.OutputDataReceived += (_, line) =>
        {
            if (line.Data is null)
            {
                seen.TrySetException(new InvalidOperationException($"The server exited:\n{string.Join('\n', lines)}"));
                return;
            }

            lines.Enqueue(line.Data);
            if (line.Data.Contains(lastLine, StringComparison.Ordinal))
            {
                seen.TrySetResult([.. lines]);
            }
        };
        process.BeginOutputReadLine();
        return await seen.Task.WaitAsync(Eventually.Timeout, TestContext.Current.CancellationToken);
    }
}
