using DynamoKv.Engine.Hosting.Supervision;
using DynamoKv.Engine.Networking.Handshakes;

namespace DynamoKv.Engine.Hosting.Members;

/// <summary>Publishes a real node's committed ring, quorum settings and member list to other threads.</summary>
internal sealed class MembershipPublisher(NodeId id, NodeOptions options)
{
    private volatile NodeOptions _options = options;
    private volatile HashRing _ring = HashRing.Build([new RingMember(id)], new RingOptions());
    private DiskRegistry? _diskRegistry;

    public ClusterGuard? Guard { get; set; }

    /// <summary>The node's options, with the cluster's current N, R and W.</summary>
    public NodeOptions Options => _options;

    public HashRing Ring => _ring;

    public Action<IReadOnlyList<MemberRecord>>? Changed { get; set; }

    /// <summary>Publishes the current membership. The event loop calls this method after each commit.</summary>
    public void Publish(HostedIncarnation incarnation)
    {
        var registry = incarnation.Node.DiskRegistry.Current ?? DiskRegistry.Empty;
        if (!ReferenceEquals(registry, _diskRegistry))
        {
            _diskRegistry = registry;
            Guard?.Update(registry);
        }

        _ring = incarnation.Node.Scope.Placement?.Current ?? _ring;
        var (digest, quorum) = (incarnation.Node.MembershipDigest, incarnation.Node.Scope.Quorum);
        if (incarnation.PublishedDigest == digest && ReferenceEquals(incarnation.PublishedQuorum, quorum))
        {
            return;
        }

        (incarnation.PublishedDigest, incarnation.PublishedQuorum) = (digest, quorum);
        if (_options.Quorum != quorum)
        {
            _options = _options with { Quorum = quorum };
        }

        Changed?.Invoke([.. incarnation.Node.MembershipSnapshot().Members.Select(member => member.Record)]);
    }
}
