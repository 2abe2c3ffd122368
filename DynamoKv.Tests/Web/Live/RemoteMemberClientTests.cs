// Tests the limit on concurrent requests forwarded to another member.
using DynamoKv.Engine.Hosting;
using DynamoKv.Engine.Networking;
using DynamoKv.Web.Live.Members;
using static DynamoKv.Tests.Live.LiveClusterHarness;

namespace DynamoKv.Tests.Live;

public sealed class RemoteMemberClientTests
{
    private readonly BlockingPeerStub _peer = new();
    private readonly ManualTimeProvider _time = new();

    [Fact]
    public async Task Forwards_at_most_16_requests_at_a_time()
    {
        var puts = SubmitPuts(100, wait: TimeSpan.FromMinutes(1));
        Assert.Equal(16, _peer.CallCount);

        _peer.Response.SetException(new PeerSilentException(N2, "gone"));

        await Assert.ThrowsAsync<PeerSilentException>(() => WithTimeout(Task.WhenAll(puts)));
        Assert.Equal(100, _peer.CallCount);
    }

    [Fact]
    public async Task Request_that_times_out_in_the_queue_is_rejected_as_busy()
    {
        var wait = TimeSpan.FromMilliseconds(250);
        var puts = SubmitPuts(17, wait);

        _time.Advance(wait);
        var exception = await Assert.ThrowsAsync<NodeBusyException>(() => WithTimeout(puts[^1]));

        Assert.Matches("rejected.*too many requests.*directly to n2", exception.Message);
        Assert.Equal(16, _peer.CallCount);
    }

    private Task<ClientResponse>[] SubmitPuts(int count, TimeSpan wait)
    {
        var client = new RemoteMemberClient(N2, _peer, FastLiveOptions with { CommandTimeout = wait }, _time);
        return [.. Enumerable.Range(0, count).Select(number => client.SubmitAsync(Put($"k{number}", "milk"), CancellationToken.None))];
    }

    private sealed class BlockingPeerStub : IPeerRequestSender
    {
        private int _callCount;

        public int CallCount => Volatile.Read(ref _callCount);

        public TaskCompletionSource<ReadOnlyMemory<byte>> Response { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public Task<ReadOnlyMemory<byte>> AskAsync(NodeId peer, string subject, ReadOnlyMemory<byte> question, CancellationToken cancellation)
        {
            Interlocked.Increment(ref _callCount);
            return Response.Task;
        }

        public IAsyncEnumerable<ReadOnlyMemory<byte>> FollowAsync(NodeId peer, string subject, ReadOnlyMemory<byte> question, CancellationToken cancellation) =>
            throw new NotSupportedException();
    }
}
