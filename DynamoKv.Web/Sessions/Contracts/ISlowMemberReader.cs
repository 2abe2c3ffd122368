// The interface through which a scan waits longer for a real member, and its result type.

using DynamoKv.Engine.Listings;

namespace DynamoKv.Web.Sessions.Contracts;

/// <summary>
/// Queries the members of a real cluster for a listing or an export. A request outlasts its usual timeout, up to a
/// limit, while <c>isNeeded</c> returns true and gossip does not report the member as down. Thread-safe.
/// </summary>
internal interface ISlowMemberReader
{
    /// <summary>Returns true if gossip has heard from the member, and has not marked it as down.</summary>
    bool IsRunning(NodeId node);

    Task<ScanResponse<RowPage>> ReadRowsAsync(
        NodeId node, RowQuery query, Func<bool> isNeeded, CancellationToken cancellation);

    Task<ScanResponse<NodeSnapshot>> QueryStatusAsync(NodeId node, Func<bool> isNeeded, CancellationToken cancellation);
}

/// <summary>The outcome of a scan's request to one member.</summary>
/// <param name="Value">The response, or null if there was none.</param>
/// <param name="HasTimedOut">True if the member is running, but did not respond in time.</param>
internal readonly record struct ScanResponse<T>(T? Value, bool HasTimedOut)
    where T : class;
