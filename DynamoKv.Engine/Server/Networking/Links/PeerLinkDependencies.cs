namespace DynamoKv.Engine.Networking.Links;

/// <summary>The dependencies shared by all peer links.</summary>
/// <param name="ResolveAddressAsync">
/// Resolves a peer's address for the given attempt. Throws HandshakeException if connecting is not allowed.
/// </param>
internal sealed record PeerLinkDependencies(
    TransportContext Context, PeerConnector Connector,
    Func<NodeId, int, CancellationToken, Task<string>> ResolveAddressAsync, DeterministicRandom JitterSource)
{
    public TransportOptions Options => Context.Options;

    public TimeProvider Time => Context.Time;
}
