// The base of tests that run once for each kind of message link.
using DynamoKv.Engine.Networking;
using DynamoKv.Engine.Networking.Handshakes;
using DynamoKv.Tests.Networking;

namespace DynamoKv.Tests.Hosting.Networking;

/// <summary>Starts nodes and raw callers on one kind of link. A derived class repeats the tests on another.</summary>
public abstract class LinkTestBase
{
    private static readonly Lazy<NodeCertificates> SharedCertificates = new(() =>
    {
        using var authority = new TestCertificateAuthority();
        return authority.IssueAndLoad("node");
    });

    private protected virtual LinkKind Kind => LinkKind.Plain;

    private NodeCertificates? Certificates => Kind == LinkKind.Tls ? SharedCertificates.Value : null;

    private protected TransportOptions CreateOptions(string id) => TransportTestNode.CreateOptions(id) with
    {
        Certificates = Certificates,
        Versions = Kind == LinkKind.Grpc ? new(WireVersion.Oldest, WireVersion.Oldest) : WireVersions.Supported,
    };

    private protected Task<TransportTestNode> StartAsync(string id, RecordingMessageReceiver? inbox = null) =>
        TransportTestNode.StartAsync(CreateOptions(id), inbox: inbox);

    private protected RawFrameClient Connect(string address) =>
        Kind == LinkKind.Grpc ? new RawFrameClient(address) : RawFrameClient.OpenLink(address, Certificates);
}

/// <summary>How messages travel. Only 0.13.0 sends them on gRPC.</summary>
internal enum LinkKind
{
    Plain,
    Tls,
    Grpc,
}
