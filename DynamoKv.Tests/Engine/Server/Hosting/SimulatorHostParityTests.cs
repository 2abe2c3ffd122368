// Tests that the simulator and real node hosts produce the same results for the same requests.
using static DynamoKv.Tests.Hosting.NodeHostHelpers;

namespace DynamoKv.Tests.Hosting;

public sealed class SimulatorHostParityTests
{
    [Fact]
    public async Task Same_script_produces_the_same_results_in_the_simulator_and_on_real_hosts()
    {
        var simulated = new Transcript();
        using (var run = new SimulationRun(Scenario, new MemoryStoreFactory()))
        {
            run.RunUntil(run.Now + TimeSpan.FromMilliseconds(200));
            foreach (var step in Script)
            {
                simulated.Add(step, RunInSimulator(run, step, simulated));
            }
        }

        var hosted = new Transcript();
        await using (var cluster = await HostedCluster.StartAsync())
        {
            foreach (var step in Script)
            {
                hosted.Add(step, await RunOnHostsAsync(cluster, step, hosted));
            }
        }

        Assert.Equal(simulated.Lines, hosted.Lines);
        Assert.Contains(hosted.Lines, line => line.Contains("milk", StringComparison.Ordinal) && line.Contains("bread", StringComparison.Ordinal));
    }

    private static Scenario Scenario => new()
    {
        Name = "three",
        Seed = 1,
        Members = [.. new[] { Node1, Node2, Node3 }.Select(id => new RingMember(id, 8))],
        Node = FastOptions,
        Network = new NetworkOptions { Latency = Latency.Constant(TimeSpan.FromMilliseconds(1)) },
    };

    // The script covers writes with and without contexts, a merge, deletes, conditional writes and a node crash.
    private static IReadOnlyList<ScriptStep> Script { get; } =
    [
        new("get", Node1, "cart"),
        new("put", Node1, "cart", "milk"),
        new("get", Node2, "cart", SaveContextAs: "seen"),
        new("put", Node3, "cart", "eggs", UseContext: "seen"),
        new("get", Node1, "cart"),
        new("put", Node2, "basket", "milk", UseContext: "none"),
        new("get", Node3, "basket", SaveContextAs: "first"),
        new("put", Node1, "basket", "bread", UseContext: "nothing"),
        new("get", Node1, "basket", SaveContextAs: "both"),
        new("put", Node2, "basket", "all", UseContext: "both"),
        new("get", Node3, "basket"),
        new("create", Node1, "basket", "again"),
        new("create", Node3, "fresh", "first"),
        new("delete", Node2, "fresh"),
        new("get", Node1, "fresh"),
        new("delete", Node2, "fresh"),
        new("crash", Node3, ""),
        new("put", Node1, "cart", "without three", UseContext: "seen"),
        new("get", Node2, "cart"),
        new("put", Node2, "alone", "1"),
        new("get", Node1, "alone"),
    ];

    private static ClientResponse? RunInSimulator(SimulationRun run, ScriptStep step, Transcript transcript)
    {
        if (step.Command == "crash")
        {
            run.Apply(new CrashAction(step.EntryNode, CrashLoss.Memory));
            return null;
        }

        run.Apply(new RequestAction(step.EntryNode, step.CreateRequest(run.NextOperation(step.EntryNode), transcript)));
        run.RunUntil(run.Now + TimeSpan.FromSeconds(2));
        return run.TakeResponses().Single();
    }

    private static async Task<ClientResponse?> RunOnHostsAsync(HostedCluster cluster, ScriptStep step, Transcript transcript)
    {
        if (step.Command == "crash")
        {
            cluster.Network.Disconnect(step.EntryNode);
            return null;
        }

        return await WithTimeout(cluster[step.EntryNode].SubmitAsync(id => step.CreateRequest(id, transcript), CancellationToken.None));
    }

    private sealed record ScriptStep(string Command, NodeId EntryNode, string Key, string Value = "", string? UseContext = null, string? SaveContextAs = null)
    {
        public ClientRequest CreateRequest(OperationId id, Transcript transcript) => Command switch
        {
            "get" => new ClientRequest.Get(id, Engine.Primitives.Key.Of(Key), RequestOptions.None),
            "delete" => new ClientRequest.Delete(id, Engine.Primitives.Key.Of(Key), RequestOptions.None, transcript.FindContext(UseContext)),
            _ => new ClientRequest.Put(
                id, Engine.Primitives.Key.Of(Key), RequestOptions.None, WriteContent.Text(Value), transcript.FindContext(UseContext), Command == "create"),
        };
    }

    // Records the responses, omitting the identifiers that differ between the simulator and real hosts.
    private sealed class Transcript
    {
        private readonly Dictionary<string, CausalContext> _contexts = new(StringComparer.Ordinal) { ["nothing"] = new CausalContext(VectorClock.Empty, null) };

        public List<string> Lines { get; } = [];

        public CausalContext? FindContext(string? name) => name is null ? null : _contexts.GetValueOrDefault(name);

        public void Add(ScriptStep step, ClientResponse? response)
        {
            if (response is ClientResponse.Read { Context: var context } && step.SaveContextAs is { } name)
            {
                _contexts[name] = context;
            }

            Lines.Add($"{step.Command} {step.Key} via {step.EntryNode}: {(response is null ? "done" : FormatResponse(response))}");
        }

        private static string FormatResponse(ClientResponse response) => response is ClientResponse.Read or ClientResponse.Stored
            ? $"{response.GetType().Name} {string.Join(", ", FormatVersions(response))} by {response.Coordinator}, asked {string.Join(" ", response.Replicas.Asked)}"
            : $"{response.GetType().Name} by {response.Coordinator}";

        private static IEnumerable<string> FormatVersions(ClientResponse response) =>
            (response is ClientResponse.Read read ? read.Versions : ((ClientResponse.Stored)response).Versions)
            .Siblings.Select(one => one.IsTombstone ? "a tombstone" : one.ValueAsText());
    }
}
