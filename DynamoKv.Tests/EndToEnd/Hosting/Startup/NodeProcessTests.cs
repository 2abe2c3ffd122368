// Tests nodes as real processes: signal handling, exit codes and the "cluster" command.
using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using System.Net.WebSockets;
using System.Runtime.InteropServices;
using DynamoKv.Tests.Storage;
using DynamoKv.Web.RealRuns.Processes;
using static DynamoKv.Tests.Hosting.NodeHostHelpers;

namespace DynamoKv.Tests.Hosting.Startup;

public sealed class NodeProcessTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();
    private readonly List<Process> _processes = [];

    public void Dispose()
    {
        foreach (var process in _processes)
        {
            if (!process.HasExited)
            {
                process.KillTreeExceptOnMacOS();
                process.WaitForExit(Eventually.Timeout);
            }

            process.Dispose();
        }

        _folder.Dispose();
    }

    [Fact]
    public async Task Node_shuts_down_cleanly_within_10_seconds_of_SIGTERM()
    {
        Requires.Signals();
        var port = FreePorts.FindConsecutive(1)[0];
        for (var attempt = 0; attempt < 2; attempt++)
        {
            var node = StartServer(
                "node", "--id=node-1", $"--port={port}", $"--data={_folder.Path}",
                "--DynamoKv:Quorum:N=1", "--DynamoKv:Quorum:R=1", "--DynamoKv:Quorum:W=1");
            await WaitUntilReadyAsync(node, port);
            Assert.True(attempt == 0 || (await GetAsync(port, "/api/v1/data/cart")).Contains("milk", StringComparison.Ordinal));
            await PutAsync(port);
            Assert.Equal(0, await TerminateAsync(node));
        }
    }

    [Fact]
    public async Task Terminating_the_cluster_command_stops_its_nodes()
    {
        Requires.Signals();
        var port = FreePorts.FindConsecutive(2)[0];
        var cluster = StartServer("cluster", "--nodes=2", $"--port={port}", $"--data={_folder.Path}");
        await WaitUntilReadyAsync(cluster, port);
        await WaitUntilReadyAsync(cluster, port + 1);
        Assert.Equal(0, await TerminateAsync(cluster));

        await Assert.ThrowsAsync<HttpRequestException>(() => GetAsync(port, "/health/live"));
    }

    [Fact]
    public async Task Open_WebSockets_and_streams_do_not_delay_simulator_shutdown()
    {
        Requires.Signals();
        var port = FreePorts.FindConsecutive(1)[0];
        var server = StartServer($"--port={port}", $"--data={_folder.Path}");
        await WaitUntilReadyAsync(server, port);
        using var reader = new ClientWebSocket();
        await WithTimeout(reader.ConnectAsync(new Uri($"ws://127.0.0.1:{port}/ws"), CancellationToken.None));
        using var batch = new TcpClient("127.0.0.1", port);
        var stream = batch.GetStream();
        const string Line = """{"op":"put","key":"a","value":"1"}""" + "\n";
        const string Head = "POST /api/v1/data:batch HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/x-ndjson\r\nTransfer-Encoding: chunked\r\n\r\n";
        await stream.WriteAsync(Encoding.ASCII.GetBytes($"{Head}{Line.Length:x}\r\n{Line}\r\n"), TestContext.Current.CancellationToken);
        var response = new byte[15];
        await WithTimeout(stream.ReadExactlyAsync(response, TestContext.Current.CancellationToken).AsTask());
        Assert.Equal("HTTP/1.1 200 OK", Encoding.ASCII.GetString(response));

        Assert.Equal(0, await TerminateAsync(server));
    }

    [Fact]
    public async Task Node_started_on_a_full_disk_recovers_when_space_is_freed()
    {
        await Requires.MountNamespacesAsync();

        // Mounts a process-private disk with 92 KiB free: enough for the database, but not for its write-ahead log.
        const string SmallDiskScript = "mount -t tmpfs -o size=4096k tmpfs \"$0\" && head -c 4004k /dev/zero > \"$0/ballast\" && exec dotnet \"$@\"";
        var port = FreePorts.FindConsecutive(1)[0];
        var node = StartProcess(
            "unshare", "--user", "--map-root-user", "--mount", "sh", "-c", SmallDiskScript, _folder.Path,
            ServerAssemblyPath, "node", "--id=node-1", $"--port={port}", $"--data={_folder.Path}");

        Assert.Contains("the disk is full", await WaitUntilUnavailableAsync(node, port), StringComparison.Ordinal);
        File.Delete($"/proc/{node.Id}/root{_folder.Path}/ballast");
        await WaitUntilReadyAsync(node, port); // The node retries at least every 10 seconds.
        Assert.Equal(0, await TerminateAsync(node));
    }

    private static string ServerAssemblyPath => Path.Combine(AppContext.BaseDirectory, "DynamoKv.Web.dll");

    private Process StartServer(params string[] arguments) => StartProcess("dotnet", [ServerAssemblyPath, .. arguments]);

    private Process StartProcess(string program, params string[] arguments)
    {
        var start = new ProcessStartInfo(program) { RedirectStandardOutput = true, RedirectStandardError = true };
        foreach (var argument in arguments)
        {
            start.ArgumentList.Add(argument);
        }

        var process = Process.Start(start)!;
        process.OutputDataReceived += (_, _) => { };
        process.ErrorDataReceived += (_, _) => { };
        process.BeginOutputReadLine();
        process.BeginErrorReadLine();
        _processes.Add(process);
        return process;
    }

    private static Task<string> WaitUntilReadyAsync(Process process, int port) => WaitForReadinessStatusAsync(process, port, HttpStatusCode.OK);

    private static Task<string> WaitUntilUnavailableAsync(Process process, int port) => WaitForReadinessStatusAsync(process, port, HttpStatusCode.ServiceUnavailable);

    // Polls /health/ready until it returns the given status, and then returns the response body.
    private static async Task<string> WaitForReadinessStatusAsync(Process process, int port, HttpStatusCode status)
    {
        using var client = new HttpClient();
        var responseBody = "";
        await Eventually.AssertAsync(
            async () =>
            {
                Assert.False(process.HasExited, "The process exited before it returned the expected status.");
                try
                {
                    using var response = await client.GetAsync(new Uri($"http://127.0.0.1:{port}/health/ready"));
                    responseBody = await response.Content.ReadAsStringAsync();
                    return response.StatusCode == status;
                }
                catch (Exception error) when (error is HttpRequestException or SocketException)
                {
                    return false;
                }
            },
            $"port {port} answers with {status}");
        return responseBody;
    }

    private static async Task<int> TerminateAsync(Process process)
    {
        Assert.True(process.Signal(PosixSignal.SIGTERM));
        await process.WaitForExitAsync().WaitAsync(Eventually.Timeout);
        return process.ExitCode;
    }

    private static async Task PutAsync(int port)
    {
        using var client = new HttpClient();
        using var body = new StringContent("""{"value": "milk"}""", Encoding.UTF8, "application/json");
        (await client.PutAsync(new Uri($"http://127.0.0.1:{port}/api/v1/data/cart"), body)).EnsureSuccessStatusCode();
    }

    private static async Task<string> GetAsync(int port, string path)
    {
        using var client = new HttpClient();
        return await client.GetStringAsync(new Uri($"http://127.0.0.1:{port}{path}"));
    }

}
