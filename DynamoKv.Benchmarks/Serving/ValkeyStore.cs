using System.Diagnostics;
using DynamoKv.Web.RealRuns.Processes;

namespace DynamoKv.Benchmarks.Serving;

/// <summary>
/// A Valkey primary with two replicas. Like a DynamoKv put with W = 2, a write succeeds once two servers have synced it
/// to disk. A get reads only the primary. A single client can stall in WAITAOF, so every workload is concurrent.
/// </summary>
internal sealed class ValkeyStore : IBenchmarkStore
{
    public const string Program = "valkey-server";

    private const int ReplicaCount = 2;

    private static readonly TimeSpan SyncTimeout = TimeSpan.FromSeconds(60);
    private static readonly PutTemplate Set = new((key, value) => FormatCommand("SET", key, value));

    private readonly int[] _ports = FreePorts.FindConsecutive(1 + ReplicaCount);
    private readonly List<BaselineProcess> _servers = [];

    public string Name => "valkey";

    public IEnumerable<int> ProcessIds => _servers.Select(server => server.ProcessId);

    public async Task StartAsync(string folder)
    {
        foreach (var port in _ports)
        {
            string[] role = port == _ports[0] ? [] : ["--replicaof", "127.0.0.1", $"{_ports[0]}"];
            string[] arguments =
            [
                "--bind", "127.0.0.1", "--port", $"{port}", "--appendonly", "yes", "--appendfsync", "always",
                "--save", "", "--repl-diskless-sync-delay", "0",
                "--dir", Directory.CreateDirectory(Path.Combine(folder, $"{port}")).FullName, .. role,
            ];
            _servers.Add(await BaselineProcess.StartAsync(port, new ProcessStartInfo(Program, arguments)));
        }

        using var connection = new LoadConnection(_ports[0], received => ValkeyResponses.ReadSets(received, 1));
        var write = Set.CreateFactory("", 1, FormatWait(ReplicaCount), LoadRequests.HotKeys)(0);
        if (await connection.SendAsync(write, SyncTimeout) == 0)
        {
            throw new InvalidOperationException(
                "Valkey's replicas did not acknowledge a write. The benchmark requires version 7.2 or later.");
        }
    }

    public Task LoadAsync(int keys) => CreateGenerator(Workload.Batches, new KeySequence(keys)).PreloadAsync(keys);

    public LoadGenerator CreateGenerator(Workload workload, KeySequence keys)
    {
        var sets = workload.OperationsPerRequest;
        return workload == Workload.Gets
            ? new LoadGenerator(_ports[0], BuildGet) { Workload = workload, ReadResponse = ValkeyResponses.ReadGet }
            : new LoadGenerator(_ports[0], Set.CreateFactory("", sets, FormatWait(1), keys))
            {
                Workload = workload,
                ReadResponse = received => ValkeyResponses.ReadSets(received, sets),
            };

        ReadOnlyMemory<byte> BuildGet(long number) =>
            Encoding.ASCII.GetBytes(FormatCommand("GET", LoadRequests.FormatKey(keys.GetIndex(number))));
    }

    public void Dispose() => _servers.ForEach(server => server.Dispose());

    // The last argument disables the server's timeout, because the load generator has its own.
    private static string FormatWait(int replicas) => FormatCommand("WAITAOF", "1", $"{replicas}", "0");

    private static string FormatCommand(params string[] words) =>
        $"*{words.Length}\r\n{string.Concat(words.Select(word => $"${word.Length}\r\n{word}\r\n"))}";
}
