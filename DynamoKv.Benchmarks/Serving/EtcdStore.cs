using System.Diagnostics;
using System.Text.Json.Nodes;
using DynamoKv.Web.RealRuns.Processes;

namespace DynamoKv.Benchmarks.Serving;

/// <summary>Three etcd members. All requests go to the leader's JSON gateway, and reads are linearizable.</summary>
internal sealed class EtcdStore : IBenchmarkStore
{
    public const string Program = "etcd";

    private const int MemberCount = 3;

    // etcd keeps every revision, and stops accepting writes at its default quota of 2 GiB.
    private const long QuotaBytes = 8L << 30;

    private static readonly TimeSpan ElectionTimeout = TimeSpan.FromSeconds(60);

    // By default, etcd allows at most 128 operations in a transaction.
    private static readonly Workload Transactions = new("transactions", 8, 128);

    private readonly int[] _clientPorts = FreePorts.FindConsecutive(MemberCount);
    private readonly int[] _peerPorts = FreePorts.FindConsecutive(MemberCount);
    private readonly List<BaselineProcess> _members = [];
    private int _leaderPort;

    public string Name => "etcd";

    public IEnumerable<int> ProcessIds => _members.Select(member => member.ProcessId);

    public async Task StartAsync(string folder)
    {
        var peers = string.Join(',', _peerPorts.Select((port, index) => $"m{index}={FormatUrl(port)}"));
        for (var index = 0; index < MemberCount; index++)
        {
            var (client, peer) = (FormatUrl(_clientPorts[index]), FormatUrl(_peerPorts[index]));
            string[] arguments =
            [
                "--name", $"m{index}", "--data-dir", Path.Combine(folder, $"m{index}"), "--initial-cluster", peers,
                "--listen-client-urls", client, "--advertise-client-urls", client, "--listen-peer-urls", peer,
                "--initial-advertise-peer-urls", peer, "--quota-backend-bytes", $"{QuotaBytes}", "--log-level", "error",
            ];
            var start = new ProcessStartInfo(Program, arguments);
            _members.Add(await BaselineProcess.StartAsync(_clientPorts[index], start));
        }

        _leaderPort = await FindLeaderPortAsync();
    }

    public async Task LoadAsync(int keys)
    {
        var (sequence, size) = (new KeySequence(keys), Transactions.OperationsPerRequest);
        await new LoadGenerator(_leaderPort, BuildTransaction)
        {
            Workload = Transactions,
            ReadResponse = received => HttpResponses.ReadSingle(received) * size,
        }.PreloadAsync(keys);
        _leaderPort = await FindLeaderPortAsync(); // The load can cause an election.

        ReadOnlyMemory<byte> BuildTransaction(long number)
        {
            var puts = Enumerable.Range(0, size)
                .Select(index => $"{{\"requestPut\":{FormatPut((number * size) + index, sequence)}}}");
            return LoadRequests.BuildJsonRequest("POST /v3/kv/txn", $"{{\"success\":[{string.Join(',', puts)}]}}");
        }
    }

    public LoadGenerator? CreateGenerator(Workload workload, KeySequence keys)
    {
        return workload == Workload.Batches ? null
            : new LoadGenerator(_leaderPort, workload == Workload.Gets ? BuildGet : BuildPut) { Workload = workload };

        ReadOnlyMemory<byte> BuildPut(long number) =>
            LoadRequests.BuildJsonRequest("POST /v3/kv/put", FormatPut(number, keys));

        ReadOnlyMemory<byte> BuildGet(long number) =>
            LoadRequests.BuildJsonRequest("POST /v3/kv/range", $"{{\"key\":\"{FormatKey(number, keys)}\"}}");
    }

    public void Dispose() => _members.ForEach(member => member.Dispose());

    private async Task<int> FindLeaderPortAsync()
    {
        using var client = new HttpClient { Timeout = ElectionTimeout };
        using var pollTimer = new PeriodicTimer(TimeSpan.FromMilliseconds(100));
        var watch = Stopwatch.StartNew();
        while (watch.Elapsed < ElectionTimeout && await pollTimer.WaitForNextTickAsync())
        {
            foreach (var port in _clientPorts)
            {
                using var body = new StringContent("{}");
                using var response = await client.PostAsync(new Uri($"{FormatUrl(port)}/v3/maintenance/status"), body);
                var text = await response.Content.ReadAsStringAsync();
                var status = response.IsSuccessStatusCode ? JsonNode.Parse(text) : null;
                if (status?["leader"] is { } leader && JsonNode.DeepEquals(leader, status["header"]?["member_id"]))
                {
                    return port;
                }
            }
        }

        throw new InvalidOperationException($"etcd elected no leader within {ElectionTimeout.TotalSeconds} s.");
    }

    private static string FormatUrl(int port) => $"http://127.0.0.1:{port}";

    private static string FormatPut(long number, KeySequence keys) =>
        $"{{\"key\":\"{FormatKey(number, keys)}\",\"value\":\"{ToBase64(LoadRequests.FormatValue(number))}\"}}";

    private static string FormatKey(long number, KeySequence keys) =>
        ToBase64(LoadRequests.FormatKey(keys.GetIndex(number)));

    private static string ToBase64(string text) => Convert.ToBase64String(Encoding.ASCII.GetBytes(text));
}
