using DynamoKv.Engine.Practice;
using DynamoKv.Tests.Simulation;
using static DynamoKv.Tests.Practice.PaperSolver;
using static DynamoKv.Tests.Simulation.SimulationTestHelpers;

namespace DynamoKv.Tests.Practice;

/// <summary>Sends the requests in the text of a question to a simulated cluster, which must give the answer.</summary>
public sealed class GetsAndPutsSimulationTests
{
    [Fact]
    public void A_simulated_cluster_returns_the_values_and_the_context_of_the_answer()
    {
        for (var seed = 0UL; seed < 60; seed++)
        {
            var question = PracticeQuestion.Generate(PracticeTopic.GetsAndPuts, seed);

            var read = Replay(question);

            var values = read.Versions.Siblings.Select(version => version.ValueAsText());
            var counters = read.Context.Clock.Entries.Select(entry => $"{entry.Actor.Node}:{entry.Counter}");
            var typed = string.Join(' ', values.Concat(counters));
            Assert.True(question.Check(typed).IsRight, $"Seed {seed} expects {question.Answer}, but got {typed}.");
        }
    }

    private static ClientResponse.Read Replay(PracticeQuestion question)
    {
        var nodes = FindNodes(FindAll(question.Setup, @"replicas (.*?)\.")[0]);
        var isReplicated = question.Setup.Contains("reaches all replicas", StringComparison.Ordinal);
        using var run = StartRun(FiveNodeScenario with
        {
            Members = [.. nodes.Select(node => new RingMember(node, Tokens: 8))],
            Node = new NodeOptions
            {
                Quorum = new(nodes.Length, 1, 1),
                ReadRepair = ReadRepairMode.Off,
                Coordinator = CoordinatorChoice.EntryNode,
            },
        });
        run.RunFor(100);
        var responses = new Dictionary<string, ClientResponse>();
        foreach (var line in question.Facts)
        {
            var named = FindNodes(line);
            var reached = isReplicated ? nodes : named;
            var context = FindAll(line, @"step (\d+)") is [var step]
                ? ((ClientResponse.Read)responses[step]).Context
                : new CausalContext(VectorClock.Empty, null);
            ClientRequest request = FindAll(line, @"puts (\w+)") is [var value]
                ? new ClientRequest.Put(default, CartKey, RequestOptions.None, WriteContent.Text(value), context, false)
                : new ClientRequest.Get(default, CartKey, new RequestOptions(Read: reached.Length));
            responses[line.Split('.')[0]] = Send(run, request, named.FirstOrDefault(nodes[0]), reached);
        }

        return Assert.IsType<ClientResponse.Read>(responses[$"{question.Facts.Count}"]);
    }

    private static NodeId[] FindNodes(string text) =>
        [.. FindAll(text, @"\b([A-D])\b").Select(name => new NodeId(name))];

    // A partition keeps the request from the other nodes. The wait after it lets the nodes stop suspecting each other.
    private static ClientResponse Send(SimulationRun run, ClientRequest request, NodeId via, NodeId[] reached)
    {
        var isPartitioned = reached.Length < run.Nodes.Length;
        if (isPartitioned)
        {
            run.Apply(new PartitionAction("apart", [[.. reached], [.. run.Nodes.Except(reached)]]));
        }

        run.Apply(new RequestAction(via, request with { Operation = run.NextOperation(via) }));
        run.RunFor(1_500);
        if (isPartitioned)
        {
            run.Apply(new HealAction("apart"));
            run.RunFor(5_000);
        }

        return run.TakeResponses().Single();
    }
}
