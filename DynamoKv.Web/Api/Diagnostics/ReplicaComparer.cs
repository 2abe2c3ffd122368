// Compares the rows of two nodes key by key.
using System.Runtime.CompilerServices;
using DynamoKv.Engine.Listings;
using DynamoKv.Web.Sessions.Queries;

namespace DynamoKv.Web.Api.Diagnostics;

/// <summary>The versions of a key on two nodes, with the result of merging them.</summary>
internal sealed record ComparedRow(Key Key, SiblingSet Source, SiblingSet Target, SiblingSet Merged)
{
    public bool NeedsPull => !Merged.Equals(Source);

    public bool NeedsPush => !Merged.Equals(Target);

    /// <summary>The way in which versions must be copied, or null if the nodes agree.</summary>
    public string? Direction => (NeedsPull, NeedsPush) switch
    {
        (true, true) => "both",
        (true, false) => "pull",
        (false, true) => "push",
        _ => null,
    };
}

/// <summary>Reads all rows of two nodes side by side, without holding them in memory.</summary>
internal static class ReplicaComparer
{
    private const int PageSize = 500;

    /// <summary>Streams every key that either node stores, in key order.</summary>
    public static async IAsyncEnumerable<ComparedRow> CompareAsync(
        IClusterSession session, NodeId source, NodeId target, [EnumeratorCancellation] CancellationToken cancellation)
    {
        var rules = VersionRules.For(session.Options.VersionMode);
        await using var left = Scan(source);
        await using var right = Scan(target);
        var (hasLeft, hasRight) = (await left.MoveNextAsync(), await right.MoveNextAsync());
        while (hasLeft || hasRight)
        {
            var order = !hasRight ? -1
                : !hasLeft ? 1
                : Utf8KeyOrder.Instance.Compare(left.Current.Key, right.Current.Key);
            var ours = order <= 0 ? left.Current.Versions : SiblingSet.Empty;
            var theirs = order >= 0 ? right.Current.Versions : SiblingSet.Empty;
            var merged = ours.Equals(theirs) ? ours : rules.Merge(ours, theirs);
            yield return new ComparedRow((order <= 0 ? left : right).Current.Key, ours, theirs, merged);
            hasLeft = order <= 0 ? await left.MoveNextAsync() : hasLeft;
            hasRight = order >= 0 ? await right.MoveNextAsync() : hasRight;
        }

        IAsyncEnumerator<NodeRow> Scan(NodeId node) => RowScanner
            .ScanNodeAsync(session.Rows, node, new RowQuery(null, "", PageSize), cancellation)
            .GetAsyncEnumerator(cancellation);
    }
}
