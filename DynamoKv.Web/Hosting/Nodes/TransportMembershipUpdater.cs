using DynamoKv.Engine.Hosting;
using DynamoKv.Engine.Networking;
using DynamoKv.Engine.Networking.Handshakes;
using DynamoKv.Web.Hosting.Configuration;
using DynamoKv.Web.Hosting.Networking;
using DynamoKv.Web.Live;
using DynamoKv.Web.Sessions.Hosting;

namespace DynamoKv.Web.Hosting.Nodes;

/// <summary>Keeps the transport's member list in sync with the node's membership.</summary>
internal sealed class TransportMembershipUpdater : IDisposable
{
    private readonly KnownMembers _members;
    private readonly PeerTransport _transport;

    public TransportMembershipUpdater(KnownMembers members, PeerTransport transport)
    {
        (_members, _transport) = (members, transport);
        _members.Changed += UpdateTransport;
        UpdateTransport(members.Members);
    }

    public static void RegisterServices(IServiceCollection services, NodeSettings settings)
    {
        var guard = new ClusterGuard(settings.Id)
        {
            Settings = ReplicationSection.From(settings.NodeOptions).GetSharedSettings(),
            ClientAddress = settings.HostOptions.Address,
            HasContacts = settings.ContactAddresses.Any(),
        };
        services.AddSingleton(guard);
        var options = new TransportOptions(settings.Id, settings.ClusterName)
        {
            Secrets = settings.Security.ClusterSecret is { } secret ? ClusterSecrets.Of(secret, settings.Security.PreviousClusterSecret) : ClusterSecrets.None,
            IsInsecureAllowed = settings.Security.IsInsecure,
            Certificates = settings.Security.Certificates,
            Guard = guard,
        };
        services.AddNodeTransport(options, settings.NodeEndpoint, settings.NodeHost);
        services.AddSingleton<TransportMembershipUpdater>();
        services.AddSingleton<IPeerPortProvider>(provider => provider.GetRequiredService<NodePortService>());
        services.AddSingleton<IPeerRequestHandler>(provider => new PeerRequestRouter(
            new Dictionary<string, IPeerRequestHandler>(StringComparer.Ordinal) { [JoinRequest.Subject] = provider.GetRequiredService<JoinHandler>() },
            others: provider.GetPeerRequestHandler()));
    }

    public void Dispose() => _members.Changed -= UpdateTransport;

    // Former members are included, because they may still hold data that must be handed off.
    private void UpdateTransport(IReadOnlyList<MemberRecord> members) =>
        _transport.SetMembers(members.Select(member => (member.Id, member.Address)));
}
