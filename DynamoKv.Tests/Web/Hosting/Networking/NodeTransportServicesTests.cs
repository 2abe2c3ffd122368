// Tests hosting the node transport as a service in a web application.
using System.Net;
using DynamoKv.Engine.Networking;
using DynamoKv.Tests.Networking;
using DynamoKv.Web.Hosting.Networking;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace DynamoKv.Tests.Hosting.Networking;

public sealed class NodeTransportServicesTests
{
    [Fact]
    public async Task Listening_on_all_interfaces_requires_an_advertised_host()
    {
        await using var transport = new PeerTransport(TransportTestNode.CreateOptions("a"), new RecordingMessageReceiver(), new FakePeerRpcHandler());

        await Assert.ThrowsAsync<ArgumentException>(() => NodeListener.StartAsync(transport, new IPEndPoint(IPAddress.Any, 0)));
        await using var listener = await NodeListener.StartAsync(transport, new IPEndPoint(IPAddress.Any, 0), "node-1.example");
        Assert.Equal($"http://node-1.example:{listener.Port}", listener.Address);
    }

    [Fact]
    public async Task Hosted_transport_listens_and_exchanges_messages_with_a_peer()
    {
        await using var peer = await TransportTestNode.StartAsync("peer");
        var inbox = new RecordingMessageReceiver();
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.UseUrls("http://127.0.0.1:0");
        builder.Services.AddSingleton<IMessageReceiver>(inbox);
        builder.Services.AddSingleton<IPeerRequestHandler>(new FakePeerRpcHandler());
        builder.Services.AddNodeTransport(
            TransportTestNode.CreateOptions("app") with { FindNodePort = (address, _) => Task.FromResult(address) }, new IPEndPoint(IPAddress.Loopback, 0));
        await using var app = builder.Build();
        await app.StartAsync(TestContext.Current.CancellationToken);
        var transport = app.Services.GetRequiredService<PeerTransport>();

        Assert.Equal(peer.Id, await transport.IntroduceAsync(peer.Address, CancellationToken.None));
        peer.Transport.SetMembers([(new("app"), app.Services.GetRequiredService<NodePortService>().Address!)]);
        peer.Transport.Send(new("app"), new Message.Ping());

        Assert.Equal((peer.Id, new Message.Ping()), await inbox.NextAsync());
        Assert.Same(transport, app.Services.GetRequiredService<ITransport>());
        Assert.Same(transport, app.Services.GetRequiredService<IPeerRequestSender>());
        await app.StopAsync(TestContext.Current.CancellationToken);
    }
}
