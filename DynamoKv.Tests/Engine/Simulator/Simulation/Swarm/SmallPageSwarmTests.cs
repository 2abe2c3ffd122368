// Runs randomized fault tests on nodes that scan their disks in small pages.
using DynamoKv.Engine.Simulation.Swarm;

namespace DynamoKv.Tests.Simulation.Swarm;

[Slow]
public sealed class SmallPageSwarmTests
{
    [Fact]
    public void Invariants_hold_with_small_scan_pages()
    {
        var failures = new List<string>();
        var (partialResponses, proposals) = (0, 0);
        for (var seed = 1UL; seed <= 30; seed++)
        {
            var outcome = SwarmKind.PacedScans.RunSeed(seed, SwarmProfile.Mixed);
            var events = outcome.Log.Select(entry => entry.What).ToList();
            partialResponses += CountRepeatedKeyRequests([.. events.OfType<WorldEvent.MessageSent>().Select(sent => sent.Message).OfType<Message.SwapVersions>()]);
            proposals += events.OfType<TraceEvent.ReapingProposed>().Count();
            if (outcome.FailureReport is { } report)
            {
                failures.Add(report);
            }
        }

        ProblemAssert.None(failures);
        Assert.True(partialResponses > 0 && proposals > 30, $"Only {partialResponses} responses were partial, and {proposals} rounds found tombstones.");
    }

    // Counts how often a key was requested again in a later step of the same exchange.
    private static int CountRepeatedKeyRequests(Message.SwapVersions[] requests) => requests
        .SelectMany(request => request.Wanted.Select(key => (request.Exchange, key, request.Step)))
        .Distinct()
        .CountBy(item => (item.Exchange, item.key))
        .Sum(steps => steps.Value - 1);
}
