// Tests anti-entropy exchanges that keep several requests in flight and yield to clients.
using DynamoKv.Engine.Node.Background;
using DynamoKv.Tests.Node.Transfers;
using static DynamoKv.Tests.Node.Background.RecoveryTestCluster;
using static DynamoKv.Tests.Node.Transfers.TransferTestCluster;

namespace DynamoKv.Tests.Node.AntiEntropy;

public sealed class PipelinedExchangeTests
{
    private static readonly TimeSpan Latency = TimeSpan.FromMilliseconds(1);

    [Fact]
    public void Equal_replicas_exchange_one_hash()
    {
        using var cluster = CreateCluster(onA: 200, onB: 200);
        Exchange(cluster);

        Assert.Equal(2, cluster.SentMessages.Count);
        Assert.Single(Assert.Single(cluster.GetSent<Message.CompareHashes>()).Nodes);
    }

    [Fact]
    public void Window_saves_most_round_trips()
    {
        using var plain = CreateCluster(onA: 0, onB: 1_000, batchKeys: 10, upgraded: "");
        using var pipelined = CreateCluster(onA: 0, onB: 1_000, batchKeys: 10);
        plain.DeliveryDelays = pipelined.DeliveryDelays = _ => [TimeSpan.FromMilliseconds(50)];

        Assert.InRange(Exchange(pipelined) / Exchange(plain), 0, 0.25);
        Assert.Equal(10, pipelined.GetSent<Message.SwapVersions>().Max(request => request.Wanted.Length));
        AssertEqualRows(pipelined, 1_000);
    }

    [Fact]
    public void Exchange_completes_only_after_the_slowest_response_is_stored()
    {
        using var cluster = CreateCluster(onA: 0, onB: 100, batchKeys: 10);
        var swaps = 0;
        cluster.DeliveryDelays = message =>
            [message is Message.VersionsSwapped && ++swaps == 1 ? TimeSpan.FromMilliseconds(900) : Latency];

        Assert.InRange(Exchange(cluster).TotalMilliseconds, 900, 1_000);
        AssertEqualRows(cluster, 100);
    }

    [Theory]
    [InlineData("AB", 1UL)]
    [InlineData("AB", 2UL)]
    [InlineData("A", 3UL)]
    [InlineData("B", 4UL)]
    public void Rows_are_copied_both_ways_despite_network_faults_and_an_older_peer(string upgraded, ulong seed)
    {
        using var cluster = CreateCluster(onA: 0, onB: 0, batchKeys: 5, upgraded, (key, number, write) =>
        {
            write(number % 2 == 0 ? A : B, key, CreateVersions("first"));
            if (number % 3 == 0)
            {
                write(number % 2 == 0 ? B : A, key, CreateVersions("concurrent", node: "X"));
            }
        });
        cluster.AddNetworkFaults(seed);
        Exchange(cluster);

        AssertEqualRows(cluster, 120);
        Assert.Equal(2, cluster.GetStoredVersions(B, CreateKey(3)).Count);
    }

    [Fact]
    public void Node_that_is_behind_sends_no_rows()
    {
        using var cluster = CreateCluster(onA: 0, onB: 0, fill: (key, _, write) =>
        {
            var older = CreateVersions("older").Siblings[0];
            write(A, key, SiblingSet.Of([older]));
            write(B, key, SiblingSet.Of([older, CreateVersions("newer", node: "X").Siblings[0]]));
        });
        Exchange(cluster);

        AssertEqualRows(cluster, 120);
        Assert.All(cluster.GetSent<Message.SwapVersions>(), request => Assert.Empty(request.Offered));
    }

    [Theory]
    [InlineData("AB")]
    [InlineData("A")]
    [InlineData("B")]
    public void Large_rows_arrive_in_bounded_responses(string upgraded)
    {
        var large = CreateVersions(new string('x', 1 << 20));
        using var cluster = CreateCluster(onA: 0, onB: 0, upgraded: upgraded, fill: (key, number, write) =>
            write(B, key, number < 10 ? large : CreateVersions("small")));
        Exchange(cluster);

        AssertEqualRows(cluster, 120);
        Assert.All(
            cluster.GetSent<Message.VersionsSwapped>(),
            response => Assert.InRange(response.Rows.Sum(row => row.Versions.TotalValueBytes), 0, 5 << 20));
    }

    [Theory]
    [InlineData(WireVersion.Current, 3 << 20)]
    [InlineData(WireVersion.Oldest, 5 << 20)]
    public void Keys_that_did_not_fit_in_a_response_are_requested_again(int wireVersion, int maxBytes)
    {
        // The small rows make the initiator ask for many keys at once.
        var large = CreateVersions(new string('x', 1 << 20));
        using var cluster = CreateCluster(onA: 0, onB: 0, fill: (key, number, write) =>
            write(B, key, number % 8 == 3 ? large : CreateVersions("small")));
        cluster.CommonWireVersion = wireVersion;
        Exchange(cluster);

        AssertEqualRows(cluster, 120);
        var requests = cluster.GetSent<Message.SwapVersions>().ToList();
        Assert.True(requests.Sum(request => request.Wanted.Length) > 120, "No response was cut.");
        Assert.All(requests, request => Assert.Equal(wireVersion == WireVersion.Current, request.ByteLimit > 0));
        Assert.All(
            cluster.GetSent<Message.VersionsSwapped>(),
            response => Assert.InRange(response.Rows.Sum(row => row.Versions.TotalValueBytes), 0, maxBytes));
    }

    [Theory]
    [InlineData(WireVersion.Oldest, 9, 1)]
    [InlineData(WireVersion.Oldest, 11, 0)]
    [InlineData(WireVersion.Current, 11, 1)] // This peer confirms no reap until its response has arrived.
    public void Rows_from_the_last_release_count_only_within_the_pause_of_reaping(int version, int seconds, int stored)
    {
        using var cluster = CreateCluster(onA: 0, onB: 1);
        cluster.CommonWireVersion = version;
        cluster.DeliveryDelays = message => [message is Message.VersionsSwapped ? TimeSpan.FromSeconds(seconds) : Latency];

        cluster.SendCommand(A, new NodeCommand.ExchangeWith(1, B));

        Assert.Equal(stored, cluster.RunFor(60).GetStoredKeys(A).Length);
        Assert.Equal(stored == 1, Assert.Single(cluster.CommandResponses) is CommandAnswer.Compared);
    }

    [Fact]
    public void After_a_timeout_one_request_is_in_flight_and_the_wait_doubles()
    {
        using var cluster = CreateCluster(onA: 0, onB: 1_000, batchKeys: 10);
        cluster.SendCommand(A, new NodeCommand.ExchangeWith(1, B));
        Assert.True(cluster.RunUntil(() => cluster.GetStoredKeys(A).Length > 200));
        cluster.DeliveryDelays = _ => [];
        cluster.RunFor(0.5).SentMessages.Clear();

        var times = cluster.RunFor(10).SentMessages.Select(sent => sent.At).ToList();

        Assert.Equal([2, 4], times.Zip(times.Skip(1), (first, second) => (second - first).TotalSeconds));
        cluster.DeliveryDelays = null;
        Assert.True(cluster.RunUntil(() => cluster.CommandResponses.Count > 0));
        AssertEqualRows(cluster, 1_000);
    }

    [Fact]
    public void Retry_does_not_send_a_row_that_has_been_removed_since()
    {
        using var cluster = CreateCluster(onA: 2, onB: 0);
        cluster.DeliveryDelays = message => message is Message.SwapVersions ? [] : [Latency];
        cluster.SendCommand(A, new NodeCommand.ExchangeWith(1, B));
        cluster.RunFor(0.5).WriteToStore(A, CreateKey(0), SiblingSet.Empty);
        cluster.DeliveryDelays = null;

        Assert.True(cluster.RunUntil(() => cluster.CommandResponses.Count > 0));
        Assert.Equal(CreateKey(1), Assert.Single(cluster.GetStoredKeys(B)));
    }

    [Fact]
    public void Node_with_clients_requests_small_batches()
    {
        using var idle = CreateCluster(onA: 0, onB: 9_000);
        using var busy = CreateCluster(onA: 0, onB: 3_000);
        busy.AddLoad(A, share: 0.01);
        Exchange(idle);
        Exchange(busy);

        Assert.InRange(idle.GetSent<Message.SwapVersions>().Max(request => request.Wanted.Length), 500, 1_000);
        Assert.Equal(100, busy.GetSent<Message.SwapVersions>().Max(request => request.Wanted.Length));
    }

    [Theory]
    [InlineData("A")]
    [InlineData("B")]
    public void Saturated_node_gives_an_exchange_about_a_tenth_of_its_time(string busy)
    {
        using var cluster = CreateCluster(onA: 0, onB: 300, batchKeys: 10);
        cluster.AddLoad(new NodeId(busy), share: 1);

        var elapsed = Exchange(cluster);

        AssertEqualRows(cluster, 300);
        // A responder cannot rest for long, because an idle initiator waits with a full window.
        var maxShare = busy == "A" ? 0.15 : 0.4;
        Assert.InRange(cluster.GetWorkTimes(new NodeId(busy)).Recovery / elapsed, 0.05, maxShare);
    }

    private static TransferTestCluster CreateCluster(
        int onA, int onB, int? batchKeys = null, string upgraded = "AB",
        Action<Key, int, Action<NodeId, Key, SiblingSet>>? fill = null)
    {
        var antiEntropy = new AntiEntropyOptions
        {
            Every = TimeSpan.FromDays(100),
            Leaves = 64,
            Retries = 10,
            ExplicitBatchKeys = batchKeys,
        };
        var cluster = new TransferTestCluster(
            "AB", new NodeOptions { AntiEntropy = antiEntropy, Reaping = new() }, ScanThrottle.Production);
        foreach (var (node, count) in new[] { (A, onA), (B, onB) })
        {
            foreach (var key in Enumerable.Range(0, count).Select(CreateKey))
            {
                cluster.WriteToStore(node, key, CreateVersions(key.Text));
            }
        }

        for (var number = 0; fill is not null && number < 120; number++)
        {
            fill(CreateKey(number), number, cluster.WriteToStore);
        }

        // A restart adds the rows to the Merkle trees.
        cluster.Restart(A);
        cluster.Restart(B);
        return cluster.Upgrade(upgraded).RunFor(1);
    }

    private static TimeSpan Exchange(TransferTestCluster cluster)
    {
        var start = cluster.Now;
        cluster.SendCommand(A, new NodeCommand.ExchangeWith(1, B));
        Assert.True(cluster.RunUntil(() => cluster.CommandResponses.Count > 0, seconds: 300));
        Assert.IsType<CommandAnswer.Compared>(cluster.CommandResponses[0]);
        return cluster.Now - start;
    }

    private static void AssertEqualRows(TransferTestCluster cluster, int count)
    {
        Assert.Equal(count, cluster.GetStoredKeys(A).Length);
        Assert.All(
            Enumerable.Range(0, count).Select(CreateKey),
            key => Assert.Equal(cluster.GetStoredVersions(A, key), cluster.GetStoredVersions(B, key)));
    }
}
