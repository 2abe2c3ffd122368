using DynamoKv.Engine.Scenarios;
using DynamoKv.Web.RealRuns.Faults;
using DynamoKv.Web.RealRuns.Workloads;

namespace DynamoKv.Tests.RealRuns.Workloads;

/// <summary>Runs the clients of a real run in manual time, against nodes that a function plays.</summary>
internal sealed class ClientHostHarness : IRequestSender, IEntryNodes
{
    private readonly ScenarioFile _file;

    public ClientHostHarness(ScenarioFile file, int attemptLimit = int.MaxValue, Scenario? scenario = null)
    {
        _file = file;
        var cuts = FaultTimeline.Resolve(file, file.Seed).ClientCuts;
        Host = new RealClientHost(scenario ?? file.ToScenario(), this, cuts, this) { AttemptLimit = attemptLimit };
    }

    public static SendResult Success { get; } =
        new(new ObservedResponse(ClientOutcome.Done) { Context = new CausalContext(VectorClock.Empty, null) });

    public RealClientHost Host { get; }

    /// <summary>Returns the result of a request, or null if the request stays open.</summary>
    public Func<ClientRequest, SendResult?> Respond { get; init; } = _ => Success;

    public TimeSpan ResponseTime { get; init; } = TimeSpan.FromMilliseconds(1);

    /// <summary>How late every event runs.</summary>
    public TimeSpan Lag { get; init; }

    public HashSet<string> Down { get; } = [];

    public List<ClientRequest> Sent { get; } = [];

    public IReadOnlyList<NodeId> Started => _file.Cluster.Nodes;

    public static ScenarioFile Parse(string text) =>
        ScenarioReader.Require($"dynamokv: 1\nname: test\nsummary: A test.\n{text}");

    public IReadOnlyList<ObservedAttempt> Run()
    {
        while (Host.NextDue is { } due)
        {
            Host.RunNext(due + Lag);
        }

        return Host.Attempts;
    }

    public bool IsRunning(NodeId node, Instant now) => !Down.Contains(node.Value);

    public void Send(ClientRequest request)
    {
        Sent.Add(request);
        if (Respond(request) is { } result)
        {
            Host.Receive(request.Operation, result, Host.Now + ResponseTime);
        }
    }

    public void Abandon(OperationId operation)
    {
        // This fake opens no connections.
    }
}
