// Repeats the transport's tests with TLS, and on the gRPC streams of 0.13.0.
namespace DynamoKv.Tests.Hosting.Networking;

public sealed class TlsPeerTransportTests : PeerTransportTests
{
    private protected override LinkKind Kind => LinkKind.Tls;
}

public sealed class GrpcPeerTransportTests : PeerTransportTests
{
    private protected override LinkKind Kind => LinkKind.Grpc;
}

public sealed class TlsHandshakeTests : HandshakeTests
{
    private protected override LinkKind Kind => LinkKind.Tls;
}

public sealed class GrpcHandshakeTests : HandshakeTests
{
    private protected override LinkKind Kind => LinkKind.Grpc;
}

public sealed class TlsMisbehavingPeerTests : MisbehavingPeerTests
{
    private protected override LinkKind Kind => LinkKind.Tls;
}

public sealed class GrpcMisbehavingPeerTests : MisbehavingPeerTests
{
    private protected override LinkKind Kind => LinkKind.Grpc;
}

public sealed class TlsSocketLinkTests : SocketLinkTests
{
    private protected override LinkKind Kind => LinkKind.Tls;
}
