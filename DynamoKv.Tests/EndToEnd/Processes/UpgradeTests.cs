using System.Collections.Concurrent;
using System.Net.Sockets;
using DynamoKv.Benchmarks.Processes;
using DynamoKv.Client;
using DynamoKv.Tests.Api;
using DynamoKv.Tests.Cli;
using DynamoKv.Tests.Storage;
using DynamoKv.Web.RealRuns.Processes;

namespace DynamoKv.Tests.Processes;

/// <summary>
/// Tests a rolling upgrade and its rollback while a client writes. Set DYNAMOKV_OLD_PROGRAM to the DynamoKv.Web.dll
/// of the last release, and DYNAMOKV_UNSUPPORTED_PROGRAM to that of an earlier one (docs/contributing/testing.md).
/// </summary>
[Collection(ProcessCollection.Name)]
public sealed class UpgradeTests : IDisposable
{
    private readonly string _oldProgramPath = Environment.GetEnvironmentVariable("DYNAMOKV_OLD_PROGRAM") ?? "";
    private readonly string _unsupportedProgramPath = Environment.GetEnvironmentVariable("DYNAMOKV_UNSUPPORTED_PROGRAM") ?? "";
    private readonly TemporaryFolder _folder = new();
    private readonly HttpClient _http = new() { Timeout = Eventually.Timeout };
    private readonly ConcurrentBag<string> _acknowledgedKeys = [];
    private readonly List<RealNode> _nodes = [];

    public void Dispose()
    {
        foreach (var node in _nodes)
        {
            node.Dispose();
        }

        _http.Dispose();
        _folder.Dispose();
    }

    [Fact]
    public async Task Mixed_version_cluster_loses_no_writes_while_growing_from_one_node_to_three()
    {
        Requires.Signals();
        Requires.LastRelease(_oldProgramPath);
        CreateNodes();

        // A node running the old version creates the cluster, and a node running the current version joins.
        _nodes[0].AssemblyPath = _oldProgramPath;
        await _nodes[0].StartAsync();
        await WriteKeysAsync("alone", "?w=1");
        await BackUpAsync(_nodes[0]);
        await JoinNodeAsync(_nodes[1]);

        // From this point on, a client writes continuously.
        using var stop = new CancellationTokenSource();
        var writing = WriteContinuouslyAsync(stop.Token);
        await UpgradeAsync(_nodes[0]);

        // Another node joins with the old version and is then upgraded.
        _nodes[2].AssemblyPath = _oldProgramPath;
        await JoinNodeAsync(_nodes[2]);
        await UpgradeAsync(_nodes[2]);
        await stop.CancelAsync();
        await writing;

        await AssertNoWriteIsLostAsync();
    }

    [Fact]
    public Task A_cluster_loses_no_writes_while_it_is_upgraded_and_rolled_back_in_place() =>
        AssertUpgradeAndRollbackLoseNoWriteAsync([]);

    [Fact]
    public Task A_cluster_with_tls_loses_no_writes_while_it_is_upgraded_and_rolled_back() =>
        AssertUpgradeAndRollbackLoseNoWriteAsync(new NodeTlsFiles(Path.Combine(_folder.Path, "tls")).Settings);

    [Fact]
    public async Task An_old_and_a_new_node_continue_each_others_listing()
    {
        Requires.LastRelease(_oldProgramPath);
        CreateNodes();
        var (old, current) = (_nodes[0], _nodes[1]);
        old.AssemblyPath = _oldProgramPath;
        await old.StartAsync();
        await StartAndWaitForJoinAsync(current);
        await WriteKeysAsync("user", "");
        await WriteBatchAsync(current, "tmp", count: 2_001);
        async Task<BufferedResponse> ContinueAsync(RealNode first, RealNode second, string filter, string repeated)
        {
            var page = await SendAsync(first, HttpMethod.Get, $"/api/v1/keys?limit=1{filter}");
            return await SendAsync(second, HttpMethod.Get, $"/api/v1/keys?cursor={page["next_cursor"]}{repeated}");
        }

        using var client = new DynamoKvClient(new DynamoKvClientOptions
        {
            Nodes = { old.ClientAddress, current.ClientAddress },
        });
        var token = TestContext.Current.CancellationToken;
        var listed = await client.ListKeysAsync("tmp", token).ToListAsync(token);
        var fromOld = await ContinueAsync(old, current, "&prefix=tmp-200", "&prefix=tmp-200");
        var unfiltered = await ContinueAsync(current, old, "", "&limit=1");
        var filtered = await ContinueAsync(current, old, "&prefix=tmp-200", "");

        Assert.Equal(2_001, listed.Count);
        Assert.Equal(["tmp-2000"], fromOld["keys"].GetStrings());
        Assert.Equal(["tmp-1"], unfiltered["keys"].GetStrings());
        Assert.Equal(["tmp-2000"], filtered["keys"].GetStrings());
    }

    [Fact]
    public async Task Members_of_both_releases_that_start_together_work_together()
    {
        Requires.Signals();
        Requires.LastRelease(_oldProgramPath);
        CreateNodes(areFounders: true);
        _nodes[0].AssemblyPath = _nodes[2].AssemblyPath = _oldProgramPath;

        // They first found the cluster, and then restart with their data.
        foreach (var name in new[] { "founded", "restarted" })
        {
            await Task.WhenAll(_nodes.Select(node => node.StartAsync()));
            await WriteKeysAsync(name, "?w=3");
            await Task.WhenAll(_nodes.Select(node => node.TerminateAsync()));
        }
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    public async Task A_join_is_refused_if_the_seed_or_the_newcomer_is_too_old(int old)
    {
        Requires.UnsupportedRelease(_unsupportedProgramPath);
        CreateNodes();
        _nodes[old].AssemblyPath = _unsupportedProgramPath;
        await _nodes[0].StartAsync();

        _nodes[1].Launch();

        await AssertLogsRefusalAsync(_nodes[1], _nodes[old]);
        var members = await SendAsync(_nodes[0], HttpMethod.Get, "/gossip/members");
        Assert.Equal("node-1", Assert.Single(members["cluster_members"].EnumerateObject()).Name);
    }

    [Fact]
    public async Task A_cluster_that_is_too_old_refuses_a_rolling_upgrade_and_keeps_its_keys_through_a_full_stop()
    {
        Requires.Signals();
        Requires.UnsupportedRelease(_unsupportedProgramPath);
        CreateNodes();
        _nodes.ForEach(node => node.AssemblyPath = _unsupportedProgramPath);
        await _nodes[0].StartAsync();
        await StartAndWaitForJoinAsync(_nodes[1]);
        await WriteBatchAsync(_nodes[0], "before");
        await BackUpAsync(_nodes[0]);
        var leave = await RunCommandAsync(_nodes[0], "admin", "plan", "leave", _nodes[1].Id);
        Assert.Equal(1, leave.Code);
        Assert.Contains("this command needs 0.13.0 or later", leave.Text, StringComparison.Ordinal);

        await _nodes[1].TerminateAsync();
        _nodes[1].AssemblyPath = RealNode.DefaultAssemblyPath;
        _nodes[1].Launch();
        await AssertLogsRefusalAsync(_nodes[1], _nodes[0]);
        await AssertLogsRefusalAsync(_nodes[0], _nodes[0]);

        _nodes.RemoveAt(2);
        await Task.WhenAll(_nodes.Select(node => node.TerminateAsync()));
        _nodes[0].AssemblyPath = RealNode.DefaultAssemblyPath;
        await Task.WhenAll(_nodes.Select(node => node.StartAsync()));
        await AssertNoWriteIsLostAsync();
    }

    private static Task AssertLogsRefusalAsync(RealNode node, RealNode old) => Eventually.AssertAsync(
        () => Task.FromResult(node.RecentOutput.Contains($"{old.Id} runs a release older than 0.13.0", StringComparison.Ordinal)),
        $"{node.Id} logs the refusal");

    private static async Task<(int Code, string Text)> RunCommandAsync(RealNode node, params string[] arguments)
    {
        using var output = new StringWriter();
        var code = await CliRunner.RunAsync([.. arguments, "--url", node.ClientAddress.ToString()], output, output);
        return (code, output.ToString());
    }

    private void CreateNodes(bool areFounders = false, IReadOnlyList<string>? settings = null)
    {
        var ports = FreePorts.FindConsecutive(6);
        string[] addresses = [.. ports[..3].Select(port => string.Create(CultureInfo.InvariantCulture, $"http://127.0.0.1:{port}"))];
        for (var index = 0; index < 3; index++)
        {
            string[] seeds = areFounders ? [$"--founders={string.Join(',', addresses.Select((address, at) => $"node-{at + 1}={address}"))}"]
                : index == 0 ? []
                : [$"--seeds={string.Join(',', addresses[..index])}"];
            _nodes.Add(new RealNode($"node-{index + 1}", ports[index], [
                $"--node-port={ports[3 + index].ToString(CultureInfo.InvariantCulture)}", $"--data={_folder.Path}", "--Logging:LogLevel:Default=Information", .. seeds,
                .. settings ?? []]));
        }
    }

    private async Task AssertUpgradeAndRollbackLoseNoWriteAsync(IReadOnlyList<string> settings)
    {
        Requires.Signals();
        Requires.LastRelease(_oldProgramPath);
        CreateNodes(settings: settings);
        _nodes.ForEach(node => node.AssemblyPath = _oldProgramPath);
        await _nodes[0].StartAsync();
        await WriteKeysAsync("alone", "?w=1");
        await StartAndWaitForJoinAsync(_nodes[1]);
        await StartAndWaitForJoinAsync(_nodes[2]);

        using var stop = new CancellationTokenSource();
        var writing = WriteContinuouslyAsync(stop.Token);
        foreach (var (name, program) in new[] { ("new", RealNode.DefaultAssemblyPath), ("old", _oldProgramPath) })
        {
            foreach (var node in _nodes)
            {
                Assert.Equal(0, await node.TerminateAsync());
                node.AssemblyPath = program;
                await node.StartAsync();
                await WriteKeysAsync($"{name}-{node.Id}", "");
                await AssertStatusReportsMixedVersionsAsync();
            }
        }

        await stop.CancelAsync();
        await writing;

        await AssertNoWriteIsLostAsync();
        Assert.All(_nodes, node => Assert.DoesNotContain("old copy", node.RecentOutput, StringComparison.Ordinal));
    }

    private async Task AssertStatusReportsMixedVersionsAsync()
    {
        var isMixed = _nodes.Exists(node => node.AssemblyPath == _oldProgramPath);
        if (_nodes.Find(node => node.AssemblyPath == RealNode.DefaultAssemblyPath) is { } upgraded)
        {
            await Eventually.AssertAsync(
                async () => isMixed == (await RunCommandAsync(upgraded, "admin", "status")).Text
                    .Contains("Members run different versions", StringComparison.Ordinal),
                $"the status reports {(isMixed ? "two versions" : "one version")}");
        }
    }

    private async Task AssertNoWriteIsLostAsync()
    {
        Assert.True(_acknowledgedKeys.Count > 40, $"Only {_acknowledgedKeys.Count} writes were acknowledged.");
        foreach (var node in _nodes)
        {
            foreach (var key in _acknowledgedKeys)
            {
                // A put that failed during a restart may have been stored, and its retry is then a sibling (300).
                await Eventually.AssertAsync(
                    async () => (await SendAsync(node, HttpMethod.Get, $"/api/v1/data/{key}")).Status is 200 or 300,
                    $"{node.Id} reads {key}");
            }
        }
    }

    private async Task BackUpAsync(RealNode old)
    {
        var (code, text) = await RunCommandAsync(old, "backup", "--all", "--out", Path.Combine(_folder.Path, "backup"));
        Assert.True(code == 0, text);
        Assert.DoesNotContain("did not record it", text, StringComparison.Ordinal);
    }

    private async Task StartAndWaitForJoinAsync(RealNode newcomer)
    {
        await newcomer.StartAsync();
        await Eventually.AssertAsync(
            async () => (await SendAsync(_nodes[0], HttpMethod.Get, "/gossip/members"))["cluster_members"].EnumerateObject()
                .Count(member => member.Value.GetProperty("phase").GetString() == "joined") == _nodes.Count(node => node.IsUp),
            $"{newcomer.Id} has joined");
    }

    private async Task JoinNodeAsync(RealNode newcomer)
    {
        await StartAndWaitForJoinAsync(newcomer);
        await WriteKeysAsync($"with-{newcomer.Id}", "");
        await WriteBatchAsync(_nodes.First(node => node.AssemblyPath == RealNode.DefaultAssemblyPath), $"beside-{newcomer.Id}");
    }

    // A batch travels in bulk puts, which replicas of both releases must acknowledge.
    private async Task WriteBatchAsync(RealNode node, string name, int count = 50)
    {
        string[] keys = [.. Enumerable.Range(0, count).Select(number => $"{name}-{number}")];
        var lines = string.Concat(keys.Select(key => $$"""{"op":"put","key":"{{key}}","value":"v"}""" + "\n"));
        using var body = new StringContent(lines, Encoding.UTF8, "application/x-ndjson");
        using var response = await _http.PostAsync(new Uri(node.ClientAddress, "/api/v1/data:batch"), body);

        Assert.Equal(keys.Length, (await response.Content.ReadAsStringAsync()).AsSpan().Count("\"status\":200"));
        Array.ForEach(keys, _acknowledgedKeys.Add);
    }

    private async Task UpgradeAsync(RealNode node)
    {
        Assert.Equal(0, await node.TerminateAsync());
        node.AssemblyPath = RealNode.DefaultAssemblyPath;
        await node.StartAsync();
        await WriteKeysAsync($"upgraded-{node.Id}", "");
    }

    // Writes 20 keys, retrying each until it is acknowledged.
    private async Task WriteKeysAsync(string name, string query)
    {
        for (var number = 0; number < 20; number++)
        {
            var (key, turn) = ($"{name}-{number}", number);
            await Eventually.AssertAsync(() => TryPutAsync(key, query, turn++), $"{key} is acknowledged");
        }
    }

    private async Task WriteContinuouslyAsync(CancellationToken stop)
    {
        using var pace = new PeriodicTimer(TimeSpan.FromMilliseconds(20));
        for (var number = 0; !stop.IsCancellationRequested; number++)
        {
            await TryPutAsync($"meanwhile-{number}", "", number);
            await pace.WaitForNextTickAsync(CancellationToken.None);
        }
    }

    private async Task<bool> TryPutAsync(string key, string query, int turn)
    {
        RealNode[] up = [.. _nodes.Where(node => node.IsUp)];
        try
        {
            var isDone = (await SendAsync(up[turn % up.Length], HttpMethod.Put, $"/api/v1/data/{key}{query}", JsonContent.Create(new { value = key }))).Status == 200;
            if (isDone)
            {
                _acknowledgedKeys.Add(key);
            }

            return isDone;
        }
        catch (Exception error) when (error is HttpRequestException or SocketException)
        {
            return false; // The node is shutting down.
        }
    }

    private async Task<BufferedResponse> SendAsync(RealNode node, HttpMethod method, string path, HttpContent? content = null)
    {
        using var request = new HttpRequestMessage(method, new Uri(node.ClientAddress, path)) { Content = content };
        using var response = await _http.SendAsync(request);
        return await BufferedResponse.ReadAsync(response);
    }
}
