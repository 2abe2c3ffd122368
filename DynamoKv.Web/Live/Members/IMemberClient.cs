using DynamoKv.Engine.Hosting;
using DynamoKv.Engine.Listings;
using DynamoKv.Web.Live.Faults;

namespace DynamoKv.Web.Live.Members;

/// <summary>
/// A thread-safe client for a local or remote cluster member. Methods throw
/// <see cref="Engine.Networking.PeerSilentException"/> on a timeout, <see cref="Engine.Hosting.NodeBusyException"/> if
/// the member is overloaded, and <see cref="Engine.Hosting.NodeStoppedException"/> if the member stops during the call.
/// </summary>
internal interface IMemberClient
{
    NodeId Node { get; }

    /// <summary>The time within which the member usually supplies rows.</summary>
    TimeSpan RowTimeout { get; }

    /// <summary>Requests the member's status. The caller sets the timeout, because a scan may wait longer.</summary>
    Task<MemberReport> GetReportAsync(CancellationToken cancellation);

    /// <summary>Queries the member's process without involving its node.</summary>
    Task<HostReport> GetHostReportAsync(CancellationToken cancellation);

    /// <summary>Reads a page of rows. The caller sets the timeout, because a scan may wait longer.</summary>
    Task<RowPage> ReadRowsAsync(RowQuery query, CancellationToken cancellation);

    Task<NodeKeyState> GetKeyStateAsync(Key key, CancellationToken cancellation);

    /// <summary>Returns a key's recent change and error events, which are recorded even without viewers.</summary>
    Task<IReadOnlyList<TracedStep>> GetKeyEventsAsync(Key key, CancellationToken cancellation);

    Task<IReadOnlyList<TargetHintSummary>> GetHintsAsync(CancellationToken cancellation);

    Task<NodeStorageInfo> GetStorageInfoAsync(CancellationToken cancellation);

    Task<MerkleNode?> GetMerkleTreeAsync(RingPosition position, int levels, CancellationToken cancellation);

    Task<ClientResponse> SubmitAsync(ClientRequest request, CancellationToken cancellation);

    Task<CommandAnswer> SendCommandAsync(NodeCommand command, CancellationToken cancellation);

    /// <summary>Injects or heals a fault on this member.</summary>
    /// <exception cref="FaultRejectedException">The fault is invalid or fault injection is disabled.</exception>
    Task<PeerFaultResponse> ApplyFaultAsync(PeerFaultRequest request, CancellationToken cancellation);

    /// <summary>Streams the member's trace events. An initial empty batch confirms the subscription.</summary>
    IAsyncEnumerable<TraceBatch> StreamTraceAsync(CancellationToken cancellation);
}
