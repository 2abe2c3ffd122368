using System.Runtime.CompilerServices;
using DynamoKv.Engine.Hosting;
using DynamoKv.Tests.Hosting.Telemetry;
using DynamoKv.Tests.Storage;
using DynamoKv.Web.Cli;
using DynamoKv.Web.Hosting;
using DynamoKv.Web.RealRuns.Processes;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace DynamoKv.Tests.Hosting.Startup;

/// <summary>Runs complete node servers in this process. Each slot is one pair of loopback ports.</summary>
internal sealed class NodeServers : IAsyncDisposable
{
    private const int SlotCount = 6;

    private readonly TemporaryFolder _folder = new();
    private readonly int[] _ports = [.. FreePorts.FindConsecutive(2 * SlotCount)];
    private readonly Dictionary<int, WebApplication> _servers = [];
    private readonly HttpClient _http = new();
    private readonly RecordingLoggerProvider _log = new();

    /// <summary>The warnings of all nodes.</summary>
    public string[] Warnings => _log.Messages;

    public string Url(int slot) => $"http://127.0.0.1:{_ports[slot]}";

    public int NodePort(int slot) => _ports[SlotCount + slot];

    /// <summary>Returns the option that lists node-1, node-2 and so on at the given slots.</summary>
    public string Founders(params int[] slots) =>
        "--founders=" + string.Join(',', slots.Select((slot, index) => $"node-{index + 1}={Url(slot)}"));

    public string Folder(string disk) => Path.Combine(_folder.Path, disk);

    public T Get<T>(int slot)
        where T : notnull => _servers[slot].Services.GetRequiredService<T>();

    /// <param name="disk">A data folder and a node ID, such as "a/node-1".</param>
    public async Task StartAsync(int slot, string disk, params string[] options)
    {
        string[] arguments =
        [
            "node", $"--id={Path.GetFileName(disk)}", $"--data={Path.GetDirectoryName(Folder(disk))}",
            $"--port={_ports[slot]}", $"--node-port={NodePort(slot)}", "--Logging:LogLevel:Default=Warning",
            "--Logging:Console:LogLevel:Default=None", .. options,
        ];
        _servers[slot] = DynamoKvServer.Build([.. CommandLine.ParseArguments(arguments).Arguments]);
        Get<ILoggerFactory>(slot).AddProvider(_log);
        await _servers[slot].StartAsync();
    }

    /// <summary>Starts one founder per slot, and waits until all have stored the identity and are rebuilt.</summary>
    public async Task StartClusterAsync(string folder, int[] slots, params string[] options)
    {
        foreach (var (index, slot) in slots.Index())
        {
            await StartAsync(slot, $"{folder}/node-{index + 1}", [Founders(slots), .. options]);
        }

        foreach (var slot in slots)
        {
            await WaitAsync(slot, node => node.DiskRegistry.Current!.ClusterId != 0 && !node.Snapshot().IsRebuilding);
        }
    }

    public async Task StopAsync(params int[] slots) => await Task.WhenAll(slots.Select(async slot =>
    {
        await using var server = _servers[slot];
        _servers.Remove(slot);
        await server.StopAsync();
    }));

    public void Copy(string disk, string target)
    {
        Directory.CreateDirectory(Folder(target));
        File.Copy(Path.Combine(Folder(disk), "replica.db"), Path.Combine(Folder(target), "replica.db"));
    }

    public Task<T> InspectAsync<T>(int slot, Func<DynamoNode, T> inspect) =>
        Get<INodeHost>(slot).LookAsync(inspect, CancellationToken.None);

    public Task WaitAsync(
        int slot, Func<DynamoNode, bool> condition, [CallerArgumentExpression(nameof(condition))] string text = "") =>
        Eventually.AssertAsync(() => InspectAsync(slot, condition), text);

    public Task WaitForWarningAsync(string text) => Eventually.AssertAsync(
        () => Task.FromResult(Warnings.Any(line => line.Contains(text, StringComparison.Ordinal))),
        $"a node logs '{text}'");

    /// <param name="path">The path after /api/v1/. A PUT sends the value "milk".</param>
    public async Task<(int Status, string Body)> SendAsync(int slot, string method, string path)
    {
        using var request = new HttpRequestMessage(new HttpMethod(method), $"{Url(slot)}/api/v1/{path}");
        request.Content = method == "PUT" ? new StringContent("milk") : null;
        using var response = await _http.SendAsync(request);
        return ((int)response.StatusCode, await response.Content.ReadAsStringAsync());
    }

    /// <summary>Repeats a request until it returns 200 with a body that contains the text.</summary>
    public Task SucceedAsync(int slot, string method, string path, string text = "") => Eventually.AssertAsync(
        async () => await SendAsync(slot, method, path) is (200, var body) && body.Contains(text, StringComparison.Ordinal),
        $"{method} {path} returns 200 with '{text}'");

    public async ValueTask DisposeAsync()
    {
        await StopAsync([.. _servers.Keys]);
        _http.Dispose();
        _log.Dispose();
        _folder.Dispose();
    }
}
