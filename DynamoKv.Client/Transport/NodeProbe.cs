using DynamoKv.Client.Retries;

namespace DynamoKv.Client.Transport;

/// <summary>Finds out whether a node answers and reaches a peer, without changing any data (docs/adr/0074).</summary>
internal static class NodeProbe
{
    public const string KeyPrefix = "dynamokv-probe-";

    /// <summary>A node that is cut off from its peers can supply only its own response.</summary>
    public const int ReadQuorum = 2;

    private static readonly GetOptions WithPeer = new() { ReadQuorum = ReadQuorum };
    private static readonly WriteOptions NeverMatching = new() { IfMatch = "\"probe\"" };

    /// <summary>Returns true if the node has passed.</summary>
    public static async Task<bool> SendAsync(INodeTransport transport, Uri node, CancellationToken cancellationToken)
    {
        // Each probe has a new key, so that the failed replicas of one key cannot keep a healthy node avoided.
        var key = $"{KeyPrefix}{Guid.NewGuid():N}";
        try
        {
            try
            {
                await transport.GetAsync(node, key, WithPeer, cancellationToken).ConfigureAwait(false);
                return true;
            }
            catch (DynamoKvException error)
                when (error.Error is DynamoKvError.Forbidden or DynamoKvError.InvalidRequest)
            {
                // The token cannot read, or N is 1. To check this condition, the node reads with its own quorum.
                var delete = transport.WriteAsync(node, KeyContext.Blind(key), null, NeverMatching, cancellationToken);
                return (await delete.ConfigureAwait(false)).Outcome != WriteOutcome.Unknown;
            }
        }
        catch (DynamoKvException error)
        {
            // Every other node would reject the probe too, so a rejection is no reason to avoid this one.
            return !RetryableErrors.AllowsFailover(error);
        }
    }
}
