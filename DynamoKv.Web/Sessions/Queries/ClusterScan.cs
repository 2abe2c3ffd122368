using System.Collections.Concurrent;
using DynamoKv.Engine.Listings;

namespace DynamoKv.Web.Sessions.Queries;

/// <summary>
/// Sends the requests of one listing or export. It waits longer for slow members only while the members that have
/// responded do not suffice, so that one frozen member costs no more than the usual timeout.
/// </summary>
internal sealed class ClusterScan(IReadOnlyCluster session, ScanCoverage coverage)
{
    private readonly IClusterRowReader _rows = session.Rows;

    // The nodes whose latest request is in flight or has failed, and whether it timed out.
    private readonly ConcurrentDictionary<NodeId, bool> _unanswered = [];

    public ScanCoverage Coverage => coverage;

    /// <summary>The running members whose latest request timed out, sorted by ID.</summary>
    public ImmutableArray<NodeId> TimedOut => coverage.Members.RemoveAll(node => !_unanswered.GetValueOrDefault(node));

    /// <summary>Chooses the nodes to read. If too few have a status, first asks the other running members.</summary>
    /// <exception cref="NodeDownException">The session's node has not joined a cluster.</exception>
    public static async Task<ClusterScan> StartAsync(
        IReadOnlyCluster session, ClusterSnapshot head, CancellationToken cancellation)
    {
        var scan = new ClusterScan(session, new ScanCoverage(session, head));
        if (scan._rows is ISlowMemberReader members && !scan.Coverage.IsComplete)
        {
            await Task.WhenAll(scan.Coverage.Missing.Where(members.IsRunning).Select(AddAsync));
        }

        return scan;

        async Task AddAsync(NodeId node)
        {
            if (await scan.QueryStatusAsync(node, cancellation) is { } status)
            {
                scan.Coverage.Add(status);
            }
        }
    }

    /// <summary>Reads a page of a node's rows. Returns null if the node does not respond.</summary>
    public ValueTask<RowPage?> ReadRowsAsync(NodeId node, RowQuery query, CancellationToken cancellation) =>
        _rows is ISlowMemberReader members
            ? new(TrackAsync(node, () => members.ReadRowsAsync(node, query, NeedsMoreResponses, cancellation)))
            : _rows.ReadRowsAsync(node, query, cancellation);

    /// <summary>Requests a node's current status. Returns null if the node does not respond.</summary>
    public Task<NodeSnapshot?> QueryStatusAsync(NodeId node, CancellationToken cancellation) =>
        _rows is ISlowMemberReader members
            ? TrackAsync(node, () => members.QueryStatusAsync(node, NeedsMoreResponses, cancellation))
            : session.QueryNodeStatusAsync(node, cancellation);

    // A request in flight does not count, or a slow member could be given up in favor of a frozen one.
    private bool NeedsMoreResponses() => !coverage.IsCompleteWithout(_unanswered.Keys);

    private async Task<T?> TrackAsync<T>(NodeId node, Func<Task<ScanResponse<T>>> request)
        where T : class
    {
        _unanswered[node] = false;
        var response = await request();
        if (response.Value is null)
        {
            _unanswered[node] = response.HasTimedOut;
        }
        else
        {
            _unanswered.TryRemove(node, out _);
        }

        return response.Value;
    }
}
