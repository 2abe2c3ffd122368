using DynamoKv.Engine.Hosting;
using DynamoKv.Engine.Networking;
using DynamoKv.Engine.Storage.Sqlite;

namespace DynamoKv.Benchmarks;

/// <summary>Measures the put throughput of in-process node hosts with 256 writers and no networking.</summary>
internal static class HostBenchmark
{
    private const int WriterCount = 256;
    private const int KeyCount = 100_000;

    /// <summary>Measures clusters of one and three nodes, in memory and with an fsync per commit.</summary>
    public static void Run(BenchmarkReport report)
    {
        Measure(report, nodes: 1, isDurable: false, puts: 100_000);
        Measure(report, nodes: 1, isDurable: false, puts: 100_000, maxEventsPerKey: 0);
        Measure(report, nodes: 3, isDurable: false, puts: 50_000);
        Measure(report, nodes: 1, isDurable: true, puts: 50_000);
        Measure(report, nodes: 3, isDurable: true, puts: 20_000);
    }

    private static void Measure(BenchmarkReport report, int nodes, bool isDurable, int puts, int? maxEventsPerKey = null)
    {
        var options = NodeHostOptions.Default with { MaxEventsOfKey = maxEventsPerKey ?? NodeHostOptions.Default.MaxEventsOfKey };
        var folder = Directory.CreateTempSubdirectory("dynamokv-benchmark-").FullName;
        try
        {
            using IStoreFactory stores = isDurable ? new SqliteStoreFactory(folder) : new MemoryStoreFactory();
            var hosts = StartAsync(stores, nodes, options).GetAwaiter().GetResult();
            var written = 0;
            var measured = Measurement.Measure(() => PutAsync(hosts[0], puts, written += puts).GetAwaiter().GetResult());
            var metrics = hosts[0].Figures;
            report.WriteRow(
                $"host: put on a {nodes}-node cluster, {(isDurable ? "SQLite, every commit synced" : "memory")}, {WriterCount} writers, "
                + $"{(double)metrics.Inputs / metrics.Batches:N0} inputs per commit{(maxEventsPerKey == 0 ? ", per-key event history disabled" : "")}",
                measured);
            foreach (var host in hosts)
            {
                host.StopAsync().GetAwaiter().GetResult();
                host.Dispose();
            }
        }
        finally
        {
            Directory.Delete(folder, recursive: true);
        }
    }

    private static async Task<NodeHost[]> StartAsync(IStoreFactory stores, int nodes, NodeHostOptions hostOptions)
    {
        var network = new Dictionary<NodeId, NodeHost>();
        var ids = Enumerable.Range(1, nodes).Select(number => new NodeId($"node-{number}")).ToArray();
        var options = hostOptions with { Founders = [.. ids.Select(id => new Founder(new RingMember(id), $"http://{id}"))] };
        var nodeOptions = NodeOptions.AllFeatures with { Quorum = nodes == 1 ? new Quorum(1, 1, 1) : new Quorum(3, 2, 2) };
        foreach (var id in ids)
        {
            network.Add(id, new NodeHost(id, nodeOptions, options, stores));
        }

        foreach (var host in network.Values)
        {
            await host.StartAsync(new InProcessTransport(network, host.Id));
        }

        return [.. network.Values];
    }

    private static async Task<long> PutAsync(NodeHost host, int puts, int first)
    {
        var next = 0;
        await Task.WhenAll(Enumerable.Range(0, WriterCount).Select(_ => Task.Run(async () =>
        {
            for (var number = Interlocked.Increment(ref next); number <= puts; number = Interlocked.Increment(ref next))
            {
                var (key, value) = (Key.Of($"key-{(first + number) * 7_919L % KeyCount:D6}"), CreateValue(first + number));
                var response = await host.SubmitAsync(
                    new ClientRequest.Put(default, key, RequestOptions.None, value, null, OnlyIfAbsent: false), CancellationToken.None);
                if (response is not ClientResponse.Written)
                {
                    throw new InvalidOperationException($"A put returned the unexpected result {response.GetType().Name}.");
                }
            }
        })));
        return puts;
    }

    private static WriteContent CreateValue(int number)
    {
        var value = new byte[100];
        BitConverter.TryWriteBytes(value, number); // The store skips writes of identical bytes.
        return new WriteContent(value, WriteContent.TextContentType);
    }

    private sealed class InProcessTransport(Dictionary<NodeId, NodeHost> network, NodeId sender) : ITransport
    {
        public void Send(NodeId receiver, Message message) => network[receiver].TryReceive(sender, message);
    }
}
