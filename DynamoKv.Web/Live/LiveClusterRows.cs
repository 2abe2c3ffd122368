using DynamoKv.Engine.Listings;
using DynamoKv.Web.Live.Members;

namespace DynamoKv.Web.Live;

/// <summary>Reads the rows, hints and storage statistics of a real cluster by querying its members.</summary>
internal sealed class LiveClusterRows(MemberDirectory members) : IClusterRowReader
{
    public async ValueTask<RowPage?> ReadRowsAsync(NodeId node, RowQuery query, CancellationToken cancellation) =>
        await members.QueryAsync(node, client => client.ReadRowsAsync(query, cancellation), cancellation);

    public async ValueTask<NodeKeyState?> GetKeyStateAsync(NodeId node, Key key, CancellationToken cancellation) =>
        await members.QueryAsync(node, client => client.GetKeyStateAsync(key, cancellation), cancellation);

    public async ValueTask<IReadOnlyList<TargetHintSummary>?> GetHintsAsync(NodeId node, CancellationToken cancellation) =>
        await members.QueryAsync(node, client => client.GetHintsAsync(cancellation), cancellation);

    public async ValueTask<NodeStorageInfo?> GetStorageInfoAsync(NodeId node, CancellationToken cancellation) =>
        await members.QueryAsync(node, client => client.GetStorageInfoAsync(cancellation), cancellation);
}
