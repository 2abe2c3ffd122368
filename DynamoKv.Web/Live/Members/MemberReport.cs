// The status report that a member sends to other members, and a cache for rebuilding its ring.
using DynamoKv.Engine.Node.WallClocks;
using DynamoKv.Web.Sessions.Hosting;
using DynamoKv.Web.Sessions.Monitoring;

namespace DynamoKv.Web.Live.Members;

/// <summary>A member's report of its own status, including any error that has stopped its node.</summary>
/// <param name="Said">The node's snapshot without its placement, which the receiver rebuilds.</param>
/// <param name="Rings">The ring options, or null if the member has not joined a cluster.</param>
/// <param name="Founders">The ring members if gossip is disabled, otherwise empty.</param>
/// <param name="SaidAt">The time of the report on the member's clock.</param>
internal sealed record MemberReport(
    NodeSnapshot Said, RingOptions? Rings, ImmutableArray<RingMember> Founders, Instant SaidAt, string? Trouble)
{
    /// <summary>The member's client address, or empty if it is not reported.</summary>
    public string Address { get; init; } = "";

    /// <inheritdoc cref="LiveOptions.Tokens"/>
    public int? Tokens { get; init; }

    /// <inheritdoc cref="LiveOptions.Rack"/>
    public string? Rack { get; init; }

    /// <summary>The member's build information.</summary>
    public BuildInfo? Build { get; init; }

    /// <summary>The member's process resource usage.</summary>
    public ProcessLoad? Load { get; init; }

    /// <summary>The member's disk space, or null if the member has no disk.</summary>
    public DiskUsage? Disk { get; init; }

    /// <summary>The member's client request counts, or null if it does not measure them.</summary>
    public ClientRequestCounts? Answers { get; init; }

    /// <summary>The member's latency bucket counts, or null if it does not measure them.</summary>
    public IReadOnlyList<long>? Latencies { get; init; }

    /// <summary>The member's clock measurements, or null if it does not measure them.</summary>
    public ClockStatus? Clocks { get; init; }

    public ImmutableArray<InjectedFault> Faults { get; init; } = [];

    /// <summary>The member's warnings about its links and settings.</summary>
    public IReadOnlyList<string>? Warnings { get; init; }

    /// <summary>The warnings about processes that share a node ID, which every member's status repeats.</summary>
    public IReadOnlyList<string>? DuplicateWarnings { get; init; }

    /// <inheritdoc cref="NodeSnapshot.ResourceWarnings"/>
    public IReadOnlyList<string>? ResourceWarnings { get; init; }

    /// <inheritdoc cref="IPeerHealth.SeedWarning"/>
    public string? SeedWarning { get; init; }

    /// <inheritdoc cref="NodeSnapshot.Secrets"/>
    public SecretsStatus? Secrets { get; init; }

    /// <summary>The peers that the member can poll, but whose replica traffic does not reach it.</summary>
    public IReadOnlyList<NodeId>? BlockedPeers { get; init; }

    /// <inheritdoc cref="NodeSnapshot.BrokenLinks"/>
    public IReadOnlyList<NodeId>? BrokenLinks { get; init; }

    /// <summary>The member's slow outgoing links, or null if its release does not measure them.</summary>
    public IReadOnlyList<SlowLink>? SlowLinks { get; init; }

    /// <summary>Creates a report from a snapshot, omitting the placement because it can be rebuilt.</summary>
    public static MemberReport FromSnapshot(NodeSnapshot snapshot, Instant now, string? error) => new(
        snapshot with { Placement = null }, snapshot.Placement?.Current.Options,
        snapshot.Membership.Members.IsEmpty ? snapshot.Placement?.Current.Members ?? [] : [], now, error)
    {
        Clocks = snapshot.Clocks,
    };

    /// <summary>Returns the node's snapshot with its placement rebuilt from the reported membership.</summary>
    public NodeSnapshot ToSnapshot(RingCache rings) => Said with
    {
        Placement = rings.GetPlacement(this),
        Clocks = Clocks,
        Warnings = DescribeOtherRack() is { } warning ? [.. Warnings ?? [], warning] : Warnings ?? [],
        RackWarning = DescribeOtherRack(),
        DuplicateWarnings = DuplicateWarnings ?? [],
        ResourceWarnings = ResourceWarnings ?? [],
        BrokenLinks = BrokenLinks,
        SeedWarning = SeedWarning,
        Secrets = Secrets,
        HostError = Trouble,
    };

    private string? DescribeOtherRack() =>
        Rack is not null
        && Said.Membership.Members.FirstOrDefault(member => member.Record.Id == Said.Self)?.Record is
        { IsInNextRing: true } record
        && record.Rack != Rack
            ? $"{Said.Self} was started with --rack '{Rack}', but has "
                + $"{(record.Rack is null ? "no rack" : $"rack '{record.Rack}'")} in the ring, which places the "
                + "replicas. Correct the option, or decommission the node and add it again."
            : null;
}

/// <summary>Builds and caches the hash rings described by member reports. Not thread-safe.</summary>
internal sealed class RingCache
{
    private RingFactory? _catalog;
    private (ImmutableArray<RingMember> Members, HashRing Ring)? _foundersRing;

    /// <summary>Returns the key placement for a report, or null if the member has not joined a cluster.</summary>
    public Placement? GetPlacement(MemberReport report)
    {
        if (report.Rings is not { } options)
        {
            return null;
        }

        if (_catalog is null || _catalog.Options != options)
        {
            _catalog = RingFactory.With(options);
            _foundersRing = null;
        }

        return report.Founders.IsDefaultOrEmpty
            ? MembershipView.Of(report.Said.Membership.Members.Select(member => member.Record)).With(report.Said.Membership.Numbers).Place(_catalog)
            : new Placement(GetOrBuildRing(report.Founders, options), Next: null, Epoch: 0);
    }

    private HashRing GetOrBuildRing(ImmutableArray<RingMember> members, RingOptions options)
    {
        if (_foundersRing is not { } known || !known.Members.AsSpan().SequenceEqual(members.AsSpan()))
        {
            _foundersRing = known = (members, HashRing.Build(members, options));
        }

        return known.Ring;
    }
}
