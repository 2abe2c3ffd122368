// Tests the /ws event stream on a node of a real cluster.
using System.Net;
using System.Net.Sockets;
using System.Net.WebSockets;
using System.Text.Json;
using DynamoKv.Tests.Live;
using DynamoKv.Web.Api.Events;
using static DynamoKv.Tests.Live.LiveClusterHarness;

namespace DynamoKv.Tests.Api.Events;

public sealed class LiveFeedTests : IAsyncDisposable
{
    private readonly LiveServerFixture _server = new();
    private readonly CancellationTokenSource _timeout = new(Eventually.Timeout);

    [Slow]
    [Fact]
    public async Task A_heartbeat_frame_covers_all_members()
    {
        using var socket = await SubscribeAsync();

        var beat = await WaitForFrameAsync(socket, "heartbeat", _ => true);

        Assert.Equal(["type", "timestamp", "nodes", "storage", "replication"], beat.GetPropertyNames());
        Assert.Equal(3, beat.GetProperty("replication").GetProperty("alive_nodes").GetInt32());
    }

    [Fact]
    public async Task A_read_that_finds_siblings_sends_a_conflict_frame()
    {
        using var socket = await SubscribeAsync();
        var emptyContext = new CausalContext(VectorClock.Empty, null);
        await _server.Cluster.SubmitAsync(N1, Put("pair", "left", emptyContext));
        await _server.Cluster.SubmitAsync(N2, Put("pair", "right", emptyContext));
        await _server.Cluster.SubmitAsync(N3, Get("pair"));

        var conflict = await WaitForFrameAsync(socket, "conflict", frame => frame.GetProperty("key").GetString() == "pair");

        Assert.Equal(2, conflict.GetProperty("siblings").GetInt32());
    }

    [Slow]
    [Fact]
    public async Task An_unreachable_member_is_reported_in_a_fault_frame()
    {
        using var socket = await SubscribeAsync();
        _server.Cluster.Network.Isolate(N3);

        var fault = await WaitForFrameAsync(socket, "fault", frame => frame.GetProperty("node_id").GetString() == "n3");

        Assert.Contains("n3", fault.GetProperty("description").GetString(), StringComparison.Ordinal);
    }

    [Slow]
    [Fact]
    public async Task A_member_that_was_already_unreachable_is_reported_in_a_gap_frame()
    {
        using var first = await SubscribeAsync();
        _server.Cluster.Network.Isolate(N3);
        await WaitForFrameAsync(first, "gap", frame => frame.GetProperty("node_id").GetString() == "n3");

        using var second = await _server.Server.CreateWebSocketClient()
            .ConnectAsync(new Uri("ws://localhost/ws"), _timeout.Token);

        var gap = await WaitForFrameAsync(second, "gap", _ => true);
        Assert.Equal("n3", gap.GetProperty("node_id").GetString());
    }

    [Slow]
    [Fact]
    public async Task A_stopping_node_closes_with_1001_before_it_cancels_the_socket()
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        using var connection = new TcpClient();
        listener.Start();
        await connection.ConnectAsync((IPEndPoint)listener.LocalEndpoint, _timeout.Token);
        using var accepted = await listener.AcceptTcpClientAsync(_timeout.Token);
        using var server = WebSocket.CreateFromStream(accepted.GetStream(), new() { IsServer = true });
        using var client = WebSocket.CreateFromStream(connection.GetStream(), new());
        using var stopping = new CancellationTokenSource();
        using var awake = _server.Cluster[N1].KeepAwake();
        var feed = new WebSocketFeed(server, _server.Cluster[N1], TimeProvider.System)
            .RunAsync(_timeout.Token, stopping.Token);
        await WaitForFrameAsync(client, "ring_state", _ => true);

        await stopping.CancelAsync();
        while (client.CloseStatus is null)
        {
            await client.ReceiveAsync(new byte[4096].AsMemory(), _timeout.Token);
        }

        Assert.Equal(WebSocketCloseStatus.EndpointUnavailable, client.CloseStatus);
        await WithTimeout(feed);
    }

    [Fact]
    public async Task Each_kind_of_missing_event_produces_a_gap_frame()
    {
        var builder = new WebSocketFrameBuilder(TimeProvider.System);
        var start = _server.Cluster[N1].Current;
        var request = new TraceEvent.RequestEntered(Get("key"));
        var answer = new TraceEvent.ClientAnswered(await _server.Cluster.SubmitAsync(N1, Get("key")));

        Assert.Empty(GetFrameTypes(10));
        Assert.Empty(GetFrameTypes(11, request));
        Assert.Equal(["gap"], GetFrameTypes(13, request));
        Assert.Equal(["gap"], GetFrameTypes(14, new WorldEvent.TraceMissing(N2, 5, "Too many events.")));
        Assert.Equal(["gap"], GetFrameTypes(16, answer, answer));
        Assert.Empty(GetFrameTypes(17, request));

        List<string?> GetFrameTypes(long last, params TraceEvent[] events)
        {
            var entries = events.Select(
                (what, index) => new LogEntry(last - events.Length + index + 1, default, N1, 0, what));
            var tick = start with { Playback = start.Playback with { LastEvent = last }, NewEntries = [.. entries] };
            return [.. builder.BuildFrames(tick).Select(
                frame => JsonElement.Parse(frame).GetProperty("type").GetString())];
        }
    }

    [Fact]
    public async Task The_openapi_document_states_the_configured_limits()
    {
        using var server = new SingleReaderServer();

        var description = (await server.GetAsync("/openapi/v1.json"))["info"].GetProperty("description").GetString();

        Assert.Contains("1,234 connections and 1 WebSocket", description, StringComparison.Ordinal);
    }

    [Slow]
    [Fact]
    public async Task A_new_member_is_reported_in_a_membership_frame()
    {
        using var socket = await SubscribeAsync();
        _server.Cluster.StartNode(N4, founders: null);
        await WithTimeout(_server.Cluster[N1].SendCommandAsync(N1, new NodeCommand.StageJoin(default, N4, "http://n4", 8, null), CancellationToken.None));
        await WithTimeout(_server.Cluster[N1].SendCommandAsync(N1, new NodeCommand.CommitPlan(default), CancellationToken.None));

        var member = await WaitForFrameAsync(socket, "membership", frame => frame.GetProperty("node_id").GetString() == "n4");

        Assert.Contains("n4 is a member", member.GetProperty("description").GetString(), StringComparison.Ordinal);
    }

    [Slow]
    [Fact]
    [Limit("Queued frames per WebSocket client")]
    public async Task A_slow_websocket_client_is_disconnected()
    {
        var stuck = new StalledWebSocket();
        using var awake = _server.Cluster[N1].KeepAwake();
        var feed = new WebSocketFeed(stuck, _server.Cluster[N1], TimeProvider.System).RunAsync(_timeout.Token);
        await WithTimeout(stuck.FirstSendStarted);
        await _server.Cluster.WaitUntilAsync(N1, _ => _server.Cluster.GetHost(N1).ListenerCount > 0);

        for (var round = 0; !feed.IsCompleted && !_timeout.IsCancellationRequested; round++)
        {
            await Task.WhenAll(Enumerable.Range(0, 50).Select(number => _server.Cluster.SubmitAsync(N1, Put($"key-{number}", $"value-{round}"))));
        }

        await WithTimeout(feed);
        Assert.Equal((WebSocketCloseStatus.PolicyViolation, "The client is not reading frames fast enough."), stuck.CloseResult);
    }

    [Slow]
    [Fact]
    [Limit("DynamoKv:Limits:MaxWebSocketReaders")]
    public async Task Websocket_connections_beyond_the_limit_get_503()
    {
        using var server = new SingleReaderServer();
        var client = server.Server.CreateWebSocketClient();
        using (var first = await client.ConnectAsync(new Uri("ws://localhost/ws"), _timeout.Token))
        {
            Assert.Contains(
                "503",
                (await Assert.ThrowsAsync<InvalidOperationException>(
                    () => client.ConnectAsync(new Uri("ws://localhost/ws"), _timeout.Token))).Message,
                StringComparison.Ordinal);
            await first.CloseAsync(WebSocketCloseStatus.NormalClosure, null, _timeout.Token);
        }
    }

    public async ValueTask DisposeAsync()
    {
        await _server.DisposeAsync();
        _timeout.Dispose();
    }

    /// <summary>
    /// Connects, then waits for the first frame and for the server to subscribe to all members, so that no later event
    /// is missed.
    /// </summary>
    private async Task<WebSocket> SubscribeAsync()
    {
        var socket = await _server.Server.CreateWebSocketClient().ConnectAsync(new Uri(_server.Server.BaseAddress, "/ws"), _timeout.Token);
        await WaitForFrameAsync(socket, "ring_state", _ => true);
        await _server.Cluster.WaitUntilAsync(N1, _ => new[] { N1, N2, N3 }.All(node => _server.Cluster.GetHost(node).ListenerCount > 0));
        return socket;
    }

    private async Task<JsonElement> WaitForFrameAsync(WebSocket socket, string type, Func<JsonElement, bool> predicate)
    {
        var buffer = new byte[64 * 1024];
        while (true)
        {
            using var frame = new MemoryStream();
            ValueWebSocketReceiveResult part;
            do
            {
                part = await socket.ReceiveAsync(buffer.AsMemory(), _timeout.Token);
                Assert.NotEqual(WebSocketMessageType.Close, part.MessageType);
                frame.Write(buffer, 0, part.Count);
            }
            while (!part.EndOfMessage);

            var read = JsonDocument.Parse(frame.ToArray()).RootElement;
            if (read.GetProperty("type").GetString() == type && predicate(read))
            {
                return read;
            }
        }
    }

    private sealed class SingleReaderServer : ServerFixture
    {
        protected override void ConfigureWebHost(Microsoft.AspNetCore.Hosting.IWebHostBuilder builder)
        {
            base.ConfigureWebHost(builder);
            builder.UseSetting("DynamoKv:Limits:MaxWebSocketReaders", "1");
            builder.UseSetting("DynamoKv:Limits:MaxConnections", "1234");
        }
    }
}
