using System.Runtime.CompilerServices;
using DynamoKv.Engine.Listings;
using DynamoKv.Engine.Node.Gossiping;
using DynamoKv.Web.Live.Members;

namespace DynamoKv.Web.Live;

/// <summary>Reads the rows, hints and storage statistics of a real cluster by querying its members.</summary>
internal sealed class LiveClusterRows(
    MemberDirectory members, MemberPoller poller, LiveOptions options, TimeProvider time)
    : IClusterRowReader, ISlowMemberReader
{
    private static readonly TimeSpan RecheckInterval = TimeSpan.FromMilliseconds(250);

    public bool IsRunning(NodeId node) => IsRunning(members.Read(node, _ => members.GetGossipState(node)));

    public async ValueTask<RowPage?> ReadRowsAsync(NodeId node, RowQuery query, CancellationToken cancellation) =>
        (await ReadRowsAsync(node, query, isNeeded: static () => false, cancellation)).Value;

    public Task<ScanResponse<RowPage>> ReadRowsAsync(
        NodeId node, RowQuery query, Func<bool> isNeeded, CancellationToken cancellation) => QueryAsync(
            node, (client, token) => client.ReadRowsAsync(query, token),
            members.Read(node, member => member.Client.RowTimeout), isNeeded, cancellation);

    public async Task<ScanResponse<NodeSnapshot>> QueryStatusAsync(
        NodeId node, Func<bool> isNeeded, CancellationToken cancellation)
    {
        var (report, hasTimedOut) = await QueryAsync(
            node, (client, token) => client.GetReportAsync(token), options.RequestTimeout, isNeeded, cancellation);
        return new(poller.ToStatus(node, report), hasTimedOut);
    }

    public async ValueTask<NodeKeyState?> GetKeyStateAsync(NodeId node, Key key, CancellationToken cancellation) =>
        await members.QueryAsync(node, client => client.GetKeyStateAsync(key, cancellation), cancellation);

    public async ValueTask<IReadOnlyList<TargetHintSummary>?> GetHintsAsync(NodeId node, CancellationToken cancellation) =>
        await members.QueryAsync(node, client => client.GetHintsAsync(cancellation), cancellation);

    public async ValueTask<NodeStorageInfo?> GetStorageInfoAsync(NodeId node, CancellationToken cancellation) =>
        await members.QueryAsync(node, client => client.GetStorageInfoAsync(cancellation), cancellation);

    private static bool IsRunning(MemberView? gossip) => gossip?.Status is PeerStatus.Up or PeerStatus.Suspect;

    private async Task<ScanResponse<T>> QueryAsync<T>(
        NodeId node, Func<IMemberClient, CancellationToken, Task<T>> query, TimeSpan usualTimeout, Func<bool> isNeeded,
        CancellationToken cancellation)
        where T : class
    {
        using var giveUp = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        var start = time.GetTimestamp();
        var response = SendAsync();
        await WaitAsync(response, usualTimeout);
        var isSlow = !response.IsCompleted || time.GetElapsedTime(start) >= options.RequestTimeout;
        while (!response.IsCompleted && await ShouldWaitAsync())
        {
            await WaitAsync(response, RecheckInterval);
        }

        await giveUp.CancelAsync();
        var value = await response;
        return new(value, HasTimedOut: value is null && isSlow && await IsStillRunningAsync(node));

        async Task<bool> ShouldWaitAsync() =>
            time.GetElapsedTime(start) < options.ScanTimeout && isNeeded() && await IsStillRunningAsync(node);

        // The transport has a shorter timeout for connecting, so an attempt that failed slowly is repeated.
        async Task<T?> SendAsync()
        {
            while (true)
            {
                var sentAt = time.GetTimestamp();
                var result = await members.QueryAsync(node, client => query(client, giveUp.Token), cancellation);
                if (result is not null || giveUp.IsCancellationRequested
                    || time.GetElapsedTime(sentAt) < options.RequestTimeout || !await ShouldWaitAsync())
                {
                    return result;
                }
            }
        }
    }

    private ConfiguredTaskAwaitable WaitAsync(Task response, TimeSpan timeout) =>
        response.WaitAsync(timeout, time).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

    // The cached gossip state is as old as the last poll, which may have been before the member failed.
    private async Task<bool> IsStillRunningAsync(NodeId node) =>
        await poller.QueryStatusAsync(members.Self.Node) is { } own
            ? IsRunning(own.Membership.Members.FirstOrDefault(member => member.Record.Id == node))
            : IsRunning(node);
}
