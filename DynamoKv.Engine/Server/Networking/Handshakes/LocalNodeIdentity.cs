using System.Security.Cryptography;

namespace DynamoKv.Engine.Networking.Handshakes;

/// <summary>The identity that this process presents in handshakes. Thread-safe.</summary>
internal sealed class LocalNodeIdentity(NodeId self, string cluster, long startedAt, ClusterSecrets secrets)
{
    private volatile ProcessInstance _process = new(RandomNumberGenerator.GetBytes(ProcessInstance.InstanceIdBytes), startedAt, "");

    public NodeId Self => self;

    public string Cluster => cluster;

    public ClusterSecrets Secrets => secrets;

    public ProcessInstance Process => _process;

    public ClusterGuard? Guard { get; init; }

    public WireVersions Versions { get; init; } = WireVersions.Supported;

    public byte[] EncodeCredentials(ImmutableArray<byte[]> proofs, ImmutableArray<KnownAddress> addresses)
    {
        var credentials = new HandshakeCredentials(proofs, addresses);
        return (Guard?.AddTo(credentials) ?? credentials).Encode();
    }

    public void SetAdvertisedAddress(string address) => _process = _process with { Address = address };

    // The hello has no lower limit, so that an older peer replies with its versions instead of refusing the call. This
    // node then refuses that peer, because only the newer node knows how to upgrade.
    public Hello CreateHello(ConnectionPurpose purpose, NodeId? receiver) => new(
        Versions with { Oldest = 1 }, purpose, cluster, self, receiver,
        RandomNumberGenerator.GetBytes(Handshakes.Hello.NonceBytes), _process);

    public HandshakeChallenge CreateChallenge() =>
        new(Versions, self, RandomNumberGenerator.GetBytes(Handshakes.Hello.NonceBytes), _process);
}
