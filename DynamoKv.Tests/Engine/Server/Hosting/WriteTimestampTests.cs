using DynamoKv.Engine.Hosting;
using static DynamoKv.Tests.Hosting.NodeHostHelpers;

namespace DynamoKv.Tests.Hosting;

/// <summary>Tests how a real node dates puts that arrive just after it has read its clock.</summary>
public sealed class WriteTimestampTests
{
    private const int Rounds = 8;

    [Theory]
    [InlineData("client")]
    [InlineData("forwarded")]
    [InlineData("frame")]
    public async Task Puts_that_arrive_together_share_a_time_that_is_not_before_their_arrival(string route)
    {
        var (time, tick) = (new AdjustableTimeProvider(), TimeSpan.FromMilliseconds(1));
        using var stores = new MemoryStoreFactory();
        var options = FastOptions with { Quorum = new Quorum(2, 1, 1), Handoff = null };
        using var host = CreateHost(stores, options, WithFounders(Node1, Node2), time: time);
        await WithTimeout(host.StartAsync(new InProcessNetwork().Connect(host)));
        var rounds = Enumerable.Range(1, 2 * Rounds).Select(CreatePut).Chunk(2).ToList();
        var start = Instant.After(AdjustableTimeProvider.StartTime - DateTimeOffset.UnixEpoch);

        rounds.ForEach(puts => time.AfterWallClockReads.Enqueue(() =>
        {
            time.Advance(tick);
            Deliver(host, route, puts);
        }));
        await WaitUntilAsync(async () => !(await ReadAsync(rounds[^1][1])).IsEmpty, "the last put is stored");

        foreach (var (index, puts) in rounds.Index())
        {
            var arrival = start + (tick * (index + 1));
            var (first, second) = ((await ReadAsync(puts[0])).Siblings[0], (await ReadAsync(puts[1])).Siblings[0]);
            Assert.True(first.WrittenAt >= arrival, $"A put is dated {arrival - first.WrittenAt} before it arrived.");
            Assert.Equal(first.WrittenAt, second.WrittenAt);
        }

        await WithTimeout(host.StopAsync());

        Task<SiblingSet> ReadAsync(ClientRequest put) =>
            WithTimeout(host.LookAsync(node => node.Disk.Read(put.Key), CancellationToken.None));
    }

    private static ClientRequest.Put CreatePut(int number) => new(
        new OperationId(Node2, number), Key.Of($"key-{number}"), RequestOptions.None, WriteContent.Text("v"), null,
        OnlyIfAbsent: false);

    private static void Deliver(NodeHost host, string route, ClientRequest.Put[] puts)
    {
        Message[] forwarded = [.. puts.Select(put => new Message.ForwardedRequest(put.Operation, put, Instant.Zero))];
        switch (route)
        {
            case "client":
                Array.ForEach(puts, put => _ = host.PutAsync(put.Key.Text, "v"));
                break;
            case "forwarded":
                Array.ForEach(forwarded, message => host.TryReceive(Node2, message));
                break;
            default:
                host.Receive(Node2, new MessageListFrame(forwarded));
                break;
        }
    }
}
