using DynamoKv.Engine.Hosting;
using DynamoKv.Tests.Hosting.Startup;
using DynamoKv.Web.Cli.Admin.Backups;

namespace DynamoKv.Tests.Cli.Admin;

/// <summary>Tests that importing a backup of random histories reproduces the source cluster's live data.</summary>
[Slow]
public sealed class BackupImportHistoryTests : IAsyncDisposable
{
    private const int KeyCount = 150;
    private const int TargetSlot = 3;

    private static readonly TimeSpan?[] TimesToLive =
        [null, null, null, TimeSpan.FromMilliseconds(1), TimeSpan.FromHours(1), TimeSpan.FromDays(3)];

    private readonly NodeServers _nodes = new();

    public ValueTask DisposeAsync() => _nodes.DisposeAsync();

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    public async Task An_empty_cluster_gets_the_live_data_that_the_source_converges_to(ulong seed)
    {
        var random = new DeterministicRandom(seed);
        var folder = Directory.CreateDirectory(_nodes.Folder("backup")).FullName;
        await _nodes.StartClusterAsync("a", [0, 1, 2]);
        await WriteHistoriesAsync(random.Stream("everywhere"), nodeCount: 3);
        var stale = await BackUpAsync(2, folder);
        await _nodes.StopAsync(2);
        await WriteHistoriesAsync(random.Stream("missed"), nodeCount: 2);
        BackupManifestEntry[] files = [await BackUpAsync(0, folder), stale, await BackUpAsync(1, folder)];
        new BackupManifest(BackupManifest.FormatVersion, DateTimeOffset.UtcNow, 3, 2, 2, files, []).Write(folder);
        await _nodes.StartAsync(2, "a/node-3", _nodes.Founders(0, 1, 2));
        await _nodes.StartAsync(TargetSlot, "b/node-1", "--DynamoKv:Quorum:N=1");

        var restore = await AdminCommandFixture.RunAsync(null, "restore", "--file", folder, "--url", _nodes.Url(TargetSlot));

        Assert.True(restore.Code == 0, restore.Output + restore.Errors);
        var (source, copy) = (await ReadAllAsync(0, replicas: 3), await ReadAllAsync(TargetSlot, replicas: 1));
        Assert.Equal(source.Select(Describe), copy.Select(Describe));
        Assert.All(source.Zip(copy).SelectMany(key => key.First.Zip(key.Second)), pair => Assert.InRange(
            (pair.Second.ExpiresAt - pair.First.ExpiresAt).GetValueOrDefault().TotalSeconds, -0.001, 30));
        Assert.Contains(source, versions => versions.Length == 0);
        Assert.Contains(source, versions => versions.Length > 1 && versions.Any(one => one.ExpiresAt is not null));
    }

    private static string Describe(Sibling[] versions) => string.Join(' ', versions.Select(one =>
        $"{Convert.ToHexString(one.Value.Span)}/{one.ContentType}/{ImportOrigin.RemoveFrom(one.Metadata)}/{one.ExpiresAt is null}"));

    private Task WriteHistoriesAsync(DeterministicRandom random, int nodeCount) => Task.WhenAll(
        Enumerable.Range(0, KeyCount).Select(number => Key.Of($"key-{number}"))
            .Select(key => WriteHistoryAsync(key, random.Stream(key.Text), nodeCount)));

    private async Task WriteHistoryAsync(Key key, DeterministicRandom random, int nodeCount)
    {
        for (var remaining = random.NextInt32(4); remaining > 0; remaining--)
        {
            var content = new WriteContent(BitConverter.GetBytes(random.NextUInt64()), $"type/{random.NextInt32(3)}")
            {
                Metadata = random.NextBool(0.3) ? "X-Riak-Meta-Color: red\n" : "",
                TimeToLive = TimesToLive[random.NextInt32(TimesToLive.Length)],
            };
            var context = random.NextBool(0.5) ? new CausalContext(VectorClock.Empty, null) : null;
            await SubmitAsync(random.NextInt32(nodeCount), random.NextBool(0.25)
                ? new ClientRequest.Delete(default, key, RequestOptions.None, null)
                : new ClientRequest.Put(default, key, RequestOptions.None, content, context, OnlyIfAbsent: false));
        }
    }

    // A request can fail until the nodes have connected, or have noticed the stopped one.
    private async Task<ClientResponse> SubmitAsync(int slot, ClientRequest request)
    {
        ClientResponse? response = null;
        await Eventually.AssertAsync(
            async () => (response = await _nodes.Get<INodeHost>(slot).SubmitAsync(request, CancellationToken.None))
                .GetContext() is not null,
            "the request succeeds");
        return response!;
    }

    private Task<Sibling[][]> ReadAllAsync(int slot, int replicas) => Task.WhenAll(
        Enumerable.Range(0, KeyCount).Select(async number =>
        {
            var get = new ClientRequest.Get(default, Key.Of($"key-{number}"), new(Read: replicas, IsSloppy: false));
            return Assert.IsType<ClientResponse.Read>(await SubmitAsync(slot, get)).Versions.Siblings
                .Where(one => !one.IsTombstone).OrderBy(one => BitConverter.ToUInt64(one.Value.Span)).ToArray();
        }));

    private async Task<BackupManifestEntry> BackUpAsync(int slot, string folder)
    {
        var name = $"node-{slot + 1}";
        var file = Path.Combine(folder, $"{name}.backup");
        Assert.Equal(0, (await AdminCommandFixture.RunAsync(null, "backup", "--out", file, "--url", _nodes.Url(slot))).Code);
        return new(name, _nodes.Url(slot), file, File.ReadLines(file).Count() - 2, BackupManifestEntry.ComputeSha256(file));
    }
}
