// Tests which events a replay keeps when the run is too long to show in full.
using DynamoKv.Engine.RunRecords;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Running;

namespace DynamoKv.Tests.RunRecords;

public sealed class ReplayTimelineTests
{
    [Fact]
    public void A_replay_omits_anti_entropy_before_the_first_fault_but_not_after_it()
    {
        using var runner = new ScenarioRunner(
            ScenarioReader.Require("""
                dynamokv: 1
                name: quiet
                until: 9s
                faults: [ { id: f1, at: 5s, for: 1s, crash: { node: B, lose: memory } } ]
                """),
            1, new MemoryStoreFactory());
        while (!runner.IsFinished)
        {
            runner.Advance(TimeSpan.FromSeconds(1));
        }

        var (log, frames) = (runner.Run.Log, ReplayTimeline.FromLog(runner.Run.Nodes, runner.Run.Log, []).Frames);

        Assert.Contains(log, entry => entry.What is TraceEvent.ExchangeEnded && entry.At.SinceStart.TotalSeconds < 5);
        Assert.Equal((TimeSpan.FromSeconds(5), false), (frames[0].Caption.At.SinceStart, frames[0].IsAfterGap));
        Assert.Contains(frames, frame => log[(int)frame.Caption.EventNumber - 1].What is TraceEvent.TreesBuilding);
    }

    [Theory]
    [InlineData(20, true)]
    [InlineData(300, false)]
    public void Replay_of_a_long_run_includes_late_faults_and_counterexamples(int rate, bool isWhole)
    {
        using var runner = new ScenarioRunner(
            ScenarioReader.Require($$"""
                dynamokv: 1
                name: late
                until: 9s
                settle: 1s
                cluster: { anti_entropy: off, gossip: off }
                workload: { clients: 4, rate: { open: {{rate}}/s }, keys: { count: 5 } }
                faults: [ { id: p1, at: 8s, for: 900ms, partition: { groups: [[A, B, C], [D, E]] } } ]
                assert: [ { id: a1, kind: latency, p: 100, max: 100ms, window: [8s, 9s], expect: fail } ]
                """),
            1, new MemoryStoreFactory());
        while (!runner.IsFinished)
        {
            runner.Advance(TimeSpan.FromSeconds(1));
        }

        var outcome = runner.Evaluate();
        var story = ReplayTimeline.FromLog(runner.Run.Nodes, runner.Run.Log, outcome);

        var captionedEvents = story.Frames.Select(frame => frame.Caption.EventNumber).ToArray();
        var evidence = Assert.Single(outcome.Verdicts).Lines;
        Assert.NotEmpty(evidence);
        // Not every log entry has a caption.
        Assert.All(evidence, line => Assert.InRange(captionedEvents.First(number => number >= line) - line, 0, 10));
        Assert.Contains(Assert.Single(outcome.Faults).Line, captionedEvents);
        Assert.Equal(captionedEvents.Order(), captionedEvents);
        Assert.Equal((isWhole, !isWhole), (story.IsComplete, story.Frames.Any(frame => frame.IsAfterGap)));
        Assert.InRange(captionedEvents.Length, 100, 4_000);
    }
}
