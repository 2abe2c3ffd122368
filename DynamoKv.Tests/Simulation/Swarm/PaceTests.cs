// Storms over nodes that read their disks in small pages.
using DynamoKv.Engine.Simulation.Swarm;
using DynamoKv.Tests.Architecture;

namespace DynamoKv.Tests.Simulation.Swarm;

[Slow]
public sealed class PaceTests
{
    [Fact]
    public void Small_pages_keep_every_promise_while_answers_come_in_pieces_and_tombstones_are_found()
    {
        var failures = new List<string>();
        var (pieces, proposals) = (0, 0);
        for (var seed = 1UL; seed <= 30; seed++)
        {
            var outcome = SwarmKind.Paced.Judge(seed);
            var events = outcome.Log.Select(entry => entry.What).ToList();
            pieces += AskedAgain([.. events.OfType<WorldEvent.MessageSent>().Select(sent => sent.Message).OfType<Message.SwapVersions>()]);
            proposals += events.OfType<TraceEvent.ReapingProposed>().Count();
            if (outcome.Report is { } report)
            {
                failures.Add(report);
            }
        }

        Problems.None(failures);
        Assert.True(pieces > 0 && proposals > 30, $"Only {pieces} answers came in pieces, and {proposals} rounds found tombstones.");
    }

    // How often a key was wanted in one more step of the same comparison.
    private static int AskedAgain(Message.SwapVersions[] questions) => questions
        .SelectMany(question => question.Wanted.Select(key => (question.Exchange, key, question.Step)))
        .Distinct()
        .CountBy(asked => (asked.Exchange, asked.key))
        .Sum(steps => steps.Value - 1);
}
