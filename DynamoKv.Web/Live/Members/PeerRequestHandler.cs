using System.Runtime.CompilerServices;
using DynamoKv.Engine.Listings;
using DynamoKv.Engine.Networking;
using DynamoKv.Web.Live.Faults;
using DynamoKv.Web.Sessions.Serialization;

namespace DynamoKv.Web.Live.Members;

/// <summary>Handles UI and admin requests from other members, which the transport has authenticated.</summary>
internal sealed class PeerRequestHandler(LocalMemberClient local) : IPeerRequestHandler
{
    /// <inheritdoc/>
    public Task<ReadOnlyMemory<byte>> AnswerAsync(
        NodeId asker, string subject, ReadOnlyMemory<byte> question, CancellationToken cancellation) => subject switch
        {
            PeerRpcMethods.Report => PeerReply<MemberReport>.ExecuteAndSerializeAsync(() => local.GetReportAsync(cancellation)),
            PeerRpcMethods.Host =>
                PeerReply<HostReport>.ExecuteAndSerializeAsync(() => local.GetHostReportAsync(cancellation)),
            PeerRpcMethods.Rows => PeerReply<RowPage>.ExecuteAndSerializeAsync(() => local.ReadRowsAsync(ClampQuery(LiveJson.Deserialize<RowQuery>(question)), cancellation)),
            PeerRpcMethods.KeyState => PeerReply<NodeKeyState>.ExecuteAndSerializeAsync(() => local.GetKeyStateAsync(LiveJson.Deserialize<PeerKeyRequest>(question).Key, cancellation)),
            PeerRpcMethods.Events => PeerReply<byte[]>.ExecuteAndSerializeAsync(async () => TraceBatch.Serialize(new TraceBatch(
                await local.GetKeyEventsAsync(LiveJson.Deserialize<PeerKeyRequest>(question).Key, cancellation), 0, 0)).ToArray()),
            PeerRpcMethods.Hints => PeerReply<IReadOnlyList<TargetHintSummary>>.ExecuteAndSerializeAsync(() => local.GetHintsAsync(cancellation)),
            PeerRpcMethods.Storage => PeerReply<NodeStorageInfo>.ExecuteAndSerializeAsync(() => local.GetStorageInfoAsync(cancellation)),
            PeerRpcMethods.Merkle => PeerReply<PeerMerkleResponse>.ExecuteAndSerializeAsync(async () => await GetMerkleTreeAsync(LiveJson.Deserialize<PeerMerkleRequest>(question), cancellation)),
            PeerRpcMethods.Request => PeerReply<ClientResponse>.ExecuteAndSerializeAsync(
                () => local.SubmitAsync(LiveJson.Deserialize<ClientRequest>(question), cancellation)),
            PeerRpcMethods.Command => PeerReply<CommandAnswer>.ExecuteAndSerializeAsync(() => local.SendCommandAsync(LiveJson.Deserialize<NodeCommand>(question), cancellation)),
            PeerRpcMethods.Fault => PeerReply<PeerFaultResponse>.ExecuteAndSerializeAsync(() => local.ApplyFaultAsync(LiveJson.Deserialize<PeerFaultRequest>(question), cancellation)),
            _ => PeerReply<EmptyPeerRequest>.ExecuteAndSerializeAsync(() => throw new NotSupportedException($"This node does not support '{subject}' requests.")),
        };

    /// <inheritdoc/>
    public async IAsyncEnumerable<ReadOnlyMemory<byte>> StreamAsync(
        NodeId asker, string subject, ReadOnlyMemory<byte> question, [EnumeratorCancellation] CancellationToken cancellation)
    {
        if (subject != PeerRpcMethods.Trace)
        {
            throw new NotSupportedException($"This node does not support '{subject}' streams.");
        }

        await foreach (var batch in local.StreamTraceAsync(cancellation))
        {
            yield return TraceBatch.Serialize(batch);
        }
    }

    private static RowQuery ClampQuery(RowQuery query) => query with { Limit = Math.Clamp(query.Limit, 1, NodeStorageInfo.MaxRowsForMergedClock), Prefix = query.Prefix ?? "" };

    private async Task<PeerMerkleResponse> GetMerkleTreeAsync(PeerMerkleRequest request, CancellationToken cancellation) =>
        new(await local.GetMerkleTreeAsync(request.Position, Math.Clamp(request.Levels, 0, 10), cancellation));
}
