// Tests the /ws event stream of the simulator.
using System.Net.WebSockets;
using System.Text.Json;

namespace DynamoKv.Tests.Api.Events;

public sealed class WebSocketTests : IDisposable
{
    private readonly ServerFixture _server = new();
    private readonly CancellationTokenSource _timeout = new(Eventually.Timeout);

    [Fact]
    public async Task The_first_frame_contains_the_ring_state()
    {
        using var socket = await ConnectAsync();

        var frame = await ReceiveAsync(socket);

        Assert.Equal(["type", "timestamp", "nodes", "storage", "replication", "ring"], frame.GetPropertyNames());
        Assert.Equal("ring_state", frame.GetProperty("type").GetString());
        Assert.Equal(5, frame.GetProperty("nodes").GetArrayLength());
        Assert.Equal(["is_alive", "failure_count"], frame.GetProperty("nodes")[0].GetProperty("health_status").GetPropertyNames());
    }

    [Slow]
    [Fact]
    public async Task A_client_operation_is_broadcast_to_every_websocket()
    {
        using var one = await SubscribeAsync();
        using var other = await SubscribeAsync();
        await _server.PutAsync("/api/v1/data/told", new { value = "v" });

        foreach (var socket in new[] { one, other })
        {
            var frame = await WaitForFrameAsync(socket, "operation", item => item.GetProperty("key").GetString() == "told");
            Assert.Equal(
                ["type", "operation", "key", "value", "node_id", "result", "quorum_achieved", "nodes", "latency_ms", "timestamp"], frame.GetPropertyNames());
            Assert.Equal("put", frame.GetProperty("operation").GetString());
            Assert.Equal("success", frame.GetProperty("result").GetString());
        }
    }

    [Slow]
    [Fact]
    public async Task A_node_crash_is_reported_in_a_fault_frame()
    {
        using var socket = await SubscribeAsync();
        _server.Runs.Main.Controls!.Apply(new CrashAction(new NodeId("C"), CrashLoss.Memory));

        var frame = await WaitForFrameAsync(socket, "fault", _ => true);

        Assert.Equal("node_crashed", frame.GetProperty("event").GetString());
        Assert.Equal("C", frame.GetProperty("node_id").GetString());
    }

    [Slow]
    [Fact]
    public async Task The_feed_sends_heartbeat_frames()
    {
        using var socket = await ConnectAsync();

        var frame = await WaitForFrameAsync(socket, "heartbeat", _ => true);

        Assert.Equal(["type", "timestamp", "nodes", "storage", "replication"], frame.GetPropertyNames());
    }

    [Slow]
    [Fact]
    public async Task Rejects_a_cross_origin_websocket_connection()
    {
        var client = _server.Server.CreateWebSocketClient();
        client.ConfigureRequest = request => request.Headers.Origin = "http://evil.example";

        var exception = await Assert.ThrowsAsync<InvalidOperationException>(() => client.ConnectAsync(new Uri("ws://localhost/ws"), _timeout.Token));

        Assert.Contains("403", exception.Message, StringComparison.Ordinal);
    }

    [Slow]
    [Fact]
    public async Task A_rejected_cross_origin_connection_receives_an_explanation() =>
        (await _server.GetAsync("/ws", ("Origin", "http://evil.example"), ("Upgrade", "websocket"))).AssertProblem(403, "Cross-origin");

    [Slow]
    [Fact]
    public async Task The_run_goes_idle_when_the_last_websocket_disconnects()
    {
        using (var socket = await ConnectAsync())
        {
            await ReceiveAsync(socket);
            Assert.True(_server.Runs.Main.Current.Playback.IsAdvancing);
            await socket.CloseAsync(WebSocketCloseStatus.NormalClosure, null, _timeout.Token);
        }

        await foreach (var tick in _server.Runs.Main.WatchAsync(_timeout.Token))
        {
            if (!tick.Playback.IsAdvancing)
            {
                break;
            }
        }

        Assert.False(_server.Runs.Main.Current.Playback.IsAdvancing);
    }

    public void Dispose()
    {
        _server.Dispose();
        _timeout.Dispose();
    }

    private Task<WebSocket> ConnectAsync() => _server.Server.CreateWebSocketClient().ConnectAsync(new Uri("ws://localhost/ws"), _timeout.Token);

    /// <summary>Connects and waits for the first frame, so that no later event is missed.</summary>
    private async Task<WebSocket> SubscribeAsync()
    {
        // At full speed, a busy machine could make the server disconnect this client for reading too slowly.
        _server.Runs.Main.Controls!.SetSpeed(20);
        var socket = await ConnectAsync();
        await ReceiveAsync(socket);
        return socket;
    }

    private async Task<JsonElement> WaitForFrameAsync(WebSocket socket, string type, Func<JsonElement, bool> predicate)
    {
        while (true)
        {
            var frame = await ReceiveAsync(socket);
            if (frame.GetProperty("type").GetString() == type && predicate(frame))
            {
                return frame;
            }
        }
    }

    private async Task<JsonElement> ReceiveAsync(WebSocket socket)
    {
        using var frame = new MemoryStream();
        var buffer = new byte[64 * 1024];
        ValueWebSocketReceiveResult part;
        do
        {
            part = await socket.ReceiveAsync(buffer.AsMemory(), _timeout.Token);
            Assert.NotEqual(WebSocketMessageType.Close, part.MessageType);
            frame.Write(buffer, 0, part.Count);
        }
        while (!part.EndOfMessage);

        return JsonDocument.Parse(frame.ToArray()).RootElement;
    }
}
