using System.Collections.Concurrent;
using DynamoKv.Benchmarks.Processes;
using DynamoKv.Tests.Cli;
using DynamoKv.Tests.Storage;
using DynamoKv.Web.RealRuns.Processes;

namespace DynamoKv.Tests.Processes;

/// <summary>Tests real nodes whose volumes are full, and both ways to make them accept values again.</summary>
[Collection(TimedProcessCollection.Name)]
public sealed class FullDiskTests : IDisposable
{
    private const int VolumeMebibytes = 160;
    private const int ValueLength = 100_000;
    private const string KeyPrefix = "key-";

    private readonly TemporaryFolder _folder = new();
    private readonly LedgerClient _client = new();
    private readonly List<TmpfsVolume> _volumes = [];
    private readonly List<RealNode> _nodes = [];
    private readonly ConcurrentQueue<string> _acknowledgedKeys = [];
    private int _keyCount;

    public void Dispose()
    {
        try
        {
            foreach (var node in _nodes)
            {
                TestContext.Current.TestOutputHelper?.WriteLine($"{node.Id}:\n{node.RecentOutput}");
                node.Dispose();
            }
        }
        finally
        {
            _volumes.ForEach(volume => volume.Dispose());
        }

        _client.Dispose();
        _folder.Dispose();
    }

    [Fact]
    public async Task A_full_cluster_accepts_values_again_after_half_of_its_keys_are_deleted()
    {
        await StartFullClusterAsync();

        string[] doomed = [.. _acknowledgedKeys.Where((_, index) => index % 2 == 0)];
        await ForEachKeyAsync(doomed, (node, key) => Eventually.AssertAsync(
            async () => (await _client.DeleteAsync(node, key)).Status is 200 or 404, $"{node.Id} deletes {key}"));

        await WaitUntilPutsSucceedAsync();
        await AssertLedgerAsync();
    }

    [Fact]
    public async Task A_full_cluster_accepts_values_again_after_members_with_larger_disks_join()
    {
        await StartFullClusterAsync();

        var seeds = string.Join(',', _nodes.Select(node => node.ClientAddress.GetLeftPart(UriPartial.Authority)));
        for (var number = 4; number <= 6; number++)
        {
            var ports = FreePorts.FindConsecutive(2);
            _nodes.Add(new RealNode($"node-{number}", ports[0], [
                $"--node-port={ports[1]}", $"--data={_folder.Path}", $"--seeds={seeds}",
                "--Logging:LogLevel:Default=Warning"]));
            await _nodes[^1].StartAsync();
            await Eventually.AssertAsync(HaveAllJoinedAsync, $"node-{number} has joined");
        }

        await WaitUntilPutsSucceedAsync();
        await AssertLedgerAsync();
    }

    [Fact]
    public async Task Default_requests_succeed_on_every_node_while_another_program_fills_one_volume()
    {
        await StartClusterAsync();
        var full = _nodes[0];

        _volumes[0].Fill();
        await Eventually.AssertAsync(
            async () => (await PutNewKeyAsync(_nodes[1], "?w=3")).Status != 200, $"{full.Id} stores no values");
        await Eventually.AssertAsync(
            async () => (await PutNewKeyAsync(full)).Status == 200, $"{full.Id} passes a put on");

        for (var round = 0; round < 20; round++)
        {
            foreach (var node in _nodes)
            {
                await SucceedAsync(() => PutNewKeyAsync(node));
                var key = _acknowledgedKeys.Last();
                var read = await SucceedAsync(() => _client.GetAsync(node, key));
                Assert.Null(_client.Ledger.FindViolation(key, read.Values));
                if (round % 2 == 0)
                {
                    await SucceedAsync(() => _client.DeleteAsync(node, key, context: read.Context));
                }
            }
        }

        await AssertLedgerAsync();
    }

    // Repeats a request only after a timeout, which a busy machine can cause.
    private static async Task<LedgerReply> SucceedAsync(Func<Task<LedgerReply>> send)
    {
        LedgerReply? reply = null;
        await Eventually.AssertAsync(async () => (reply = await send()).Status != 504, "a request does not time out");
        Assert.True(reply!.Status == 200, reply.ToString());
        return reply;
    }

    private async Task StartClusterAsync()
    {
        Requires.TmpfsMounts();
        var cluster = RealCluster.Create(3, _folder.Path);
        _nodes.AddRange(cluster.Nodes);
        _nodes.ForEach(node => _volumes.Add(new TmpfsVolume(Path.Combine(_folder.Path, node.Id), VolumeMebibytes)));
        _nodes.ForEach(node => node.StopTimeout = Eventually.Timeout);
        await cluster.StartAsync();
        foreach (var node in _nodes)
        {
            await Eventually.AssertAsync(
                async () => (await PutNewKeyAsync(node, "?w=3")).Status == 200, $"{node.Id} reaches its peers");
        }
    }

    private async Task StartFullClusterAsync()
    {
        await StartClusterAsync();
        await Task.WhenAll(_nodes.Select(FillAsync));
        await AssertDataIsAvailableAsync();

        // One node crashes, so it must also recover its logs on the full volume.
        await _nodes[0].KillAsync();
        var exitCodes = await Task.WhenAll(_nodes.Skip(1).Select(node => node.TerminateAsync()));
        Assert.Equal([0, 0], exitCodes);
        await Task.WhenAll(_nodes.Select(node => node.StartAsync()));

        // A restart can free some space, which must not pass for a way out.
        await Task.WhenAll(_nodes.Select(FillAsync));
    }

    private async Task FillAsync(RealNode node)
    {
        LedgerReply? reply = null;
        await Eventually.AssertAsync(
            async () =>
            {
                do
                {
                    reply = await PutNewKeyAsync(node);
                    Assert.InRange(_acknowledgedKeys.Count, 0, 2 * (VolumeMebibytes << 20) / ValueLength);
                }
                while (reply.Status == 200);

                return reply.IsRefused && reply.Error.Contains("disk is full", StringComparison.Ordinal);
            },
            $"{node.Id} refuses a put because the disk is full");
        Assert.Equal(503, reply!.Status);
    }

    private async Task AssertDataIsAvailableAsync()
    {
        foreach (var node in _nodes)
        {
            foreach (var key in new[] { _acknowledgedKeys.First(), _acknowledgedKeys.Last() })
            {
                var read = await SucceedAsync(() => _client.GetAsync(node, key));
                Assert.Null(_client.Ledger.FindViolation(key, read.Values));
            }

            Assert.Empty(_acknowledgedKeys.Except(await ListAsync(node)));
        }

        using var output = new StringWriter();
        string[] backup =
            ["backup", "--all", "--out", Path.Combine(_folder.Path, "backup"), "--url", $"{_nodes[0].ClientAddress}"];
        Assert.True(await CliRunner.RunAsync(backup, output, output) == 0, output.ToString());
    }

    // Requires a series of puts through all nodes without a refusal, so that a little free space is not enough.
    private Task WaitUntilPutsSucceedAsync() => Eventually.AssertAsync(
        async () =>
        {
            const int Puts = 150;
            var acknowledgedBefore = _acknowledgedKeys.Count;
            for (var index = 0; index < Puts; index++)
            {
                if ((await PutNewKeyAsync(_nodes[index % _nodes.Count])).Status is not (200 or 504))
                {
                    return false;
                }
            }

            return _acknowledgedKeys.Count - acknowledgedBefore > Puts / 2;
        },
        "puts succeed again");

    // Reads every key that was ever sent, including the deleted and the refused ones, from all of its replicas.
    private Task AssertLedgerAsync() => ForEachKeyAsync(
        [.. Enumerable.Range(1, _keyCount).Select(number => KeyPrefix + number)],
        async (node, key) =>
        {
            LedgerReply? read = null;
            await Eventually.AssertAsync(
                async () => (read = await _client.GetAsync(node, key, "?r=3&pr=3")).IsRead, $"{node.Id} reads {key}");
            Assert.Null(_client.Ledger.FindViolation(key, read!.Values));
        });

    private Task ForEachKeyAsync(string[] keys, Func<RealNode, string, Task> action) =>
        Task.WhenAll(_nodes.Select(async (node, first) =>
        {
            for (var index = first; index < keys.Length; index += _nodes.Count)
            {
                await action(node, keys[index]);
            }
        }));

    private async Task<LedgerReply> PutNewKeyAsync(RealNode node, string query = "")
    {
        var number = Interlocked.Increment(ref _keyCount);
        var (key, value) = (KeyPrefix + number, RandomValues.Create(new((ulong)number), ValueLength));
        var reply = await _client.PutAsync(node, key, value, query);
        if (reply.Status == 200)
        {
            _acknowledgedKeys.Enqueue(key);
        }

        return reply;
    }

    private async Task<IReadOnlyList<string>> ListAsync(RealNode node)
    {
        IReadOnlyList<string>? keys = null;
        await Eventually.AssertAsync(
            async () => (keys = await _client.ListAsync(node, KeyPrefix)) is not null, $"{node.Id} lists the keys");
        return keys!;
    }

    private async Task<bool> HaveAllJoinedAsync() =>
        (await _client.SendAsync(_nodes[0], HttpMethod.Get, "/gossip/members")).Body?["cluster_members"]?.AsObject()
            .Count(member => (string?)member.Value!["phase"] == "joined") == _nodes.Count;
}
