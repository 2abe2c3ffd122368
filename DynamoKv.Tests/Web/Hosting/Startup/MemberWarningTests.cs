using System.Text.Json;

namespace DynamoKv.Tests.Hosting.Startup;

/// <summary>Tests the status warnings about duplicate processes and missing seeds, on complete node servers.</summary>
[Slow]
public sealed class MemberWarningTests : IAsyncDisposable
{
    private readonly NodeServers _nodes = new();

    public ValueTask DisposeAsync() => _nodes.DisposeAsync();

    [Fact]
    public async Task Every_status_gives_both_addresses_of_a_duplicated_member()
    {
        await _nodes.StartClusterAsync("a", [0, 1]);

        // The second process contacts only node-1, so the original node-2 must learn about it from node-1.
        await _nodes.StartAsync(2, "empty/node-2", $"--seeds={_nodes.Url(0)}");

        foreach (var slot in Enumerable.Range(0, 3))
        {
            await _nodes.SucceedAsync(slot, "GET", "status", "Two processes claim to be node-2");
            var message = await GetStatusMessageAsync(slot);
            Assert.Contains(_nodes.Url(1), message, StringComparison.Ordinal);
            Assert.Contains(_nodes.Url(2), message, StringComparison.Ordinal);
            Assert.DoesNotContain("healthy", message, StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task Member_that_moves_is_not_reported_as_a_duplicate()
    {
        await _nodes.StartClusterAsync("a", [0, 1]);
        await _nodes.StopAsync(1);

        await _nodes.StartAsync(2, "a/node-2", _nodes.Founders(0, 1), "--moved");

        await _nodes.SucceedAsync(2, "PUT", "data/cart");
        Assert.DoesNotContain("Two processes", await GetStatusMessageAsync(0), StringComparison.Ordinal);
        await _nodes.SucceedAsync(0, "GET", "status", "node-1 is healthy");
    }

    [Fact]
    public async Task Every_status_warns_until_the_first_node_is_restarted_with_seeds()
    {
        const string Warning = "node-1 runs with neither seeds nor founders";
        await _nodes.StartAsync(0, "a/node-1");
        await _nodes.StartAsync(1, "a/node-2", $"--seeds={_nodes.Url(0)}");
        await _nodes.SucceedAsync(0, "GET", "status", Warning);
        await _nodes.SucceedAsync(1, "GET", "status", Warning);

        await _nodes.StopAsync(0);
        await _nodes.StartAsync(0, "a/node-1", $"--seeds={_nodes.Url(1)}");

        await Eventually.AssertAsync(
            async () => await GetStatusMessageAsync(1) is var message
                && message.Contains("2 of 2 members are responding", StringComparison.Ordinal)
                && !message.Contains("separate cluster", StringComparison.Ordinal),
            "node-1 responds without the warning");
    }

    private async Task<string> GetStatusMessageAsync(int slot)
    {
        using var status = JsonDocument.Parse((await _nodes.SendAsync(slot, "GET", "status")).Body);
        return status.RootElement.GetProperty("message").GetString()!;
    }
}
