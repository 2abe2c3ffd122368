using DynamoKv.Engine.Hosting;

namespace DynamoKv.Tests.Hosting.Startup;

/// <summary>Tests the folder that a moved member left behind, on complete node servers.</summary>
[Slow]
public sealed class LeftBehindFolderTests : IAsyncDisposable
{
    private const string OldFolder = "a/node-2", NewFolder = "moved/node-2";

    private readonly NodeServers _nodes = new();

    public ValueTask DisposeAsync() => _nodes.DisposeAsync();

    [Fact]
    public async Task Old_folder_is_refused_by_a_restarted_peer_until_it_is_started_with_the_option()
    {
        await MoveAsync();
        await _nodes.StopAsync(0, 2);
        await _nodes.StartAsync(0, "a/node-1");

        await _nodes.StartAsync(1, OldFolder);

        await AssertLeftBehindAsync(1, movedTo: 2);
        await _nodes.StopAsync(1);
        await Assert.ThrowsAsync<StoreRefusedException>(() => _nodes.StartAsync(1, OldFolder));
        await _nodes.StopAsync(1);
        await _nodes.StartAsync(1, OldFolder, "--moved");
        await _nodes.SucceedAsync(1, "GET", "data/cart?r=2", "milk");
    }

    [Fact]
    public async Task Running_node_gives_way_to_a_folder_that_is_started_with_the_option()
    {
        await MoveAsync();
        await _nodes.StopAsync(2);
        await _nodes.StartAsync(2, NewFolder);
        await _nodes.SucceedAsync(0, "GET", "data/cart?r=2", "milk");

        await _nodes.StartAsync(1, OldFolder, "--moved");

        await AssertLeftBehindAsync(2, movedTo: 1);
        await _nodes.SucceedAsync(0, "GET", "data/cart?r=2", "milk");
    }

    private async Task MoveAsync()
    {
        await _nodes.StartClusterAsync("a", [0, 1]);
        await _nodes.StopAsync(1);
        _nodes.Copy(OldFolder, NewFolder);
        await _nodes.StartAsync(2, NewFolder, _nodes.Founders(0, 2), "--moved");
        await _nodes.SucceedAsync(2, "PUT", "data/cart?w=2");
    }

    private async Task AssertLeftBehindAsync(int slot, int movedTo)
    {
        await Eventually.AssertAsync(
            () => Task.FromResult(_nodes.Get<INodeHost>(slot).Trouble is not null), "the folder stops serving");
        var (status, body) = await _nodes.SendAsync(slot, "PUT", "data/other?w=1");
        Assert.Equal(503, status);
        Assert.Matches($"moved to {new Uri(_nodes.Url(movedTo)).Authority}.*--moved", body);
    }
}
