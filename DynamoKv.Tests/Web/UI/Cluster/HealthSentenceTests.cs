using DynamoKv.Engine.Node.Availability;
using DynamoKv.Tests.Sessions;
using DynamoKv.Web.UI.Cluster;
using DynamoKv.Web.UI.Player.Health;

namespace DynamoKv.Tests.UI.Cluster;

/// <summary>Compares the health sentence with the outcome of requests in random states of a simulation.</summary>
public sealed class HealthSentenceTests
{
    private const ulong Seeds = 50;
    private const int StatesPerSeed = 4;

    [Slow]
    [Fact]
    public void The_sentence_agrees_with_requests_in_random_states()
    {
        List<KeyAvailability> claims = [];
        for (var seed = 1UL; seed <= Seeds; seed++)
        {
            using var harness = new SessionTestHarness();
            var cluster = new RandomlyFailingCluster(harness.Runs, seed);
            for (var state = 0; state < StatesPerSeed; state++)
            {
                cluster.ChangeState();
                claims.Add(CheckSentence(cluster));
            }
        }

        // A sentence that never promised anything would also agree with every request.
        Assert.InRange(claims.Count(claim => claim.Risk == RequestRisk.None), claims.Count / 5, claims.Count);
        Assert.Equal(Enum.GetValues<RequestRisk>(), claims.Select(claim => claim.Risk).Distinct().Order());
        Assert.Contains(claims, claim => claim is { IsLimited: true, IsUnavailable: false });
    }

    private static KeyAvailability CheckSentence(RandomlyFailingCluster cluster)
    {
        var (session, head) = (cluster.Session, cluster.Session.Current.Head);
        var nodes = DashboardNode.List(session, head);
        var claim = AvailabilityAssessor.Assess(session, head, nodes);
        var sentence = HealthSentence.Describe(session, head, nodes, claim).Text;
        var warnsOfFailures = sentence.Contains("may fail", StringComparison.Ordinal);
        var context = $"\"{sentence}\" after {cluster.History}";

        var outcomes = cluster.RequestEveryRange();

        if (sentence.Contains(DashboardText.AllKeysAvailable, StringComparison.Ordinal))
        {
            Assert.True(outcomes.All(results => !results.Contains(false)), $"A request failed despite {context}");
        }

        foreach (var side in claim.Sides)
        {
            foreach (var node in side.Nodes)
            {
                Check(node, OperationKind.Get, side.Reads);
                Check(node, OperationKind.Put, side.Writes);
            }
        }

        return claim;

        void Check(NodeId node, OperationKind kind, KeyCoverage claimed)
        {
            var results = outcomes[(node, kind)].ToArray();
            var agrees = claimed switch
            {
                KeyCoverage.None => !results.Contains(true),
                KeyCoverage.NotAll => results.Contains(false),
                _ => warnsOfFailures || !results.Contains(false),
            };
            Assert.True(results.Length > 0 && agrees, $"{kind} through {node} contradicts {context}");
        }
    }
}
