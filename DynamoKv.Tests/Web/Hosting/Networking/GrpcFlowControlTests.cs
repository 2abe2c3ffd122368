using System.Net;
using DynamoKv.Engine.Networking;
using DynamoKv.Tests.Networking;
using DynamoKv.Web.Hosting.Networking;
using Grpc.Core;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Server.Kestrel.Core;

namespace DynamoKv.Tests.Hosting.Networking;

/// <summary>Tests a peer of 0.13.0 whose HTTP/2 flow control window is small enough to block a write.</summary>
public sealed class GrpcFlowControlTests : IAsyncLifetime
{
    private const int FlowControlWindowBytes = 65_535;

    private static readonly NodeId PeerId = new("b");

    private readonly RecordingMessageReceiver _inbox = new();
    private readonly PeerTransport _peerTransport;
    private readonly WebApplication _app;
    private TransportTestNode _caller = null!;
    private HttpResponse? _latestResponse;

    public GrpcFlowControlTests()
    {
        var options = TransportTestNode.CreateOptions(PeerId.Value) with
        {
            Versions = new(WireVersion.Oldest, WireVersion.Oldest),
        };
        _peerTransport = new PeerTransport(options, _inbox, new FakePeerRpcHandler());
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder.WebHost.UseKestrelCore().ConfigureKestrel(server =>
        {
            // A write that exhausts the HTTP/2 connection window continues briefly after its call ends, and then
            // exhausts the stream window.
            (server.Limits.Http2.InitialConnectionWindowSize, server.Limits.Http2.InitialStreamWindowSize) = (FlowControlWindowBytes, FlowControlWindowBytes + 5_000);
            server.Listen(IPAddress.Loopback, 0, listen => listen.Protocols = HttpProtocols.Http2);
        });
        builder.Services.AddNodeGrpcServices();
        _app = builder.Build();
        _app.Use((context, next) =>
        {
            _latestResponse = context.Response;
            return next(context);
        });
        _app.MapNodeTransport(_peerTransport);
    }

    public async ValueTask InitializeAsync()
    {
        await _app.StartAsync();
        _caller = await TransportTestNode.StartAsync("a");
        _caller.Transport.SetMembers([(PeerId, _app.Urls.Single())]);
    }

    public async ValueTask DisposeAsync()
    {
        _inbox.DeliveryGate.Set();
        await _caller.DisposeAsync();
        await _peerTransport.DisposeAsync();
        await _app.DisposeAsync();
    }

    [Fact]
    public async Task Transport_reconnects_when_the_peer_ends_the_call_during_a_write()
    {
        _inbox.DeliveryGate.Reset();
        _caller.Transport.Send(PeerId, new Message.Ping());
        await TransportTestNode.WaitUntilAsync(() => _inbox.DeliveryAttempts == 1, "the receiver is blocked");
        _caller.Transport.Send(PeerId, PeerTransportTests.CreateReplicaPut(4 * FlowControlWindowBytes));
        await TransportTestNode.WaitUntilAsync(() => GetUnreadByteCount() > FlowControlWindowBytes - 1_000, "the window is used up");

        _latestResponse!.AppendTrailer("grpc-status", $"{(int)StatusCode.Unavailable}");
        await _latestResponse!.CompleteAsync();

        await TransportTestNode.WaitUntilAsync(
            () =>
            {
                _caller.Transport.Send(PeerId, new Message.Ping());
                return _caller.GetPeerMetrics(PeerId).Connections == 2;
            },
            "the caller reconnects");
    }

    private long GetUnreadByteCount()
    {
        var body = _latestResponse!.HttpContext.Request.BodyReader;
        if (!body.TryRead(out var read))
        {
            return 0;
        }

        var length = read.Buffer.Length;
        body.AdvanceTo(read.Buffer.Start);
        return length;
    }
}
