// Tests that the rings of a recorded run follow its joins, leaves and quorum changes.
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Running;
using DynamoKv.Web.Sessions.Archive;
using DynamoKv.Web.Sessions.Queries;

namespace DynamoKv.Tests.Sessions.Archive;

public sealed class RecordedPlacementsTests
{
    [Fact]
    public void The_rebuilt_rings_equal_those_of_the_run()
    {
        var file = ScenarioReader.Require("""
            dynamokv: 1
            name: changing
            until: 30s
            settle: 1s
            faults:
              - { id: join, at: 1s, join: { node: F, tokens: 5 } }
              - { id: leave, at: 10s, leave: { node: B } }
            by_hand:
              - { at: 16s, command: { node: A, stage_quorum: { n: 4, r: 3, w: 1 } } }
              - { at: 16100ms, command: { node: A, plan: commit } }
            """);
        using var runner = new ScenarioRunner(file, seed: 1, new MemoryStoreFactory());
        runner.Advance(runner.End.SinceStart);

        var rebuilt = RecordedPlacements.FromLog(file, runner.Run.Log);

        Assert.Equal("ACDEF", string.Concat(rebuilt.Latest.Current.Members.Select(member => member.Id.Value)));
        AssertSamePlacements(runner, rebuilt);
        Assert.Equal(new Quorum(4, 3, 1), rebuilt.Latest.Quorum);
        var archived = RecordedPlacements.FromSimulatedLog(file with { Faults = [] }, seed: 1, runner.Run.Log);
        Assert.Equal((Quorum.Default, rebuilt.Latest.Quorum), (archived.GetAt(0).Quorum, archived.Latest.Quorum));
        Assert.Throws<InvalidDataException>(
            () => RecordedPlacements.FromLog(file with { Faults = [] }, runner.Run.Log));
    }

    [Theory]
    [InlineData("", "")]
    [InlineData("- { at: 500ms, command: { node: B, stage_join: { node: F, tokens: 3 } } }", "")]
    [InlineData("", "- { at: 1101ms, command: { node: A, stage_join: { node: F, tokens: 9 } } }")]
    public void An_archived_run_follows_a_join_that_a_user_staged(string earlierAttempt, string laterAttempt)
    {
        var file = ScenarioReader.Require($$"""
            dynamokv: 1
            name: staged
            until: 15s
            settle: 1s
            by_hand:
              - { at: 100ms, start: { node: F } }
              {{earlierAttempt}}
              - { at: 1s, command: { node: A, stage_join: { node: F, tokens: 5 } } }
              - { at: 1100ms, command: { node: A, plan: commit } }
              {{laterAttempt}}
            """);
        using var runner = new ScenarioRunner(file, seed: 1, new MemoryStoreFactory());
        runner.Advance(runner.End.SinceStart);

        var rebuilt = RecordedPlacements.FromSimulatedLog(file, seed: 1, runner.Run.Log);

        Assert.Contains(new RingMember(new NodeId("F"), 5), rebuilt.Latest.Current.Members);
        AssertSamePlacements(runner, rebuilt);
    }

    private static void AssertSamePlacements(ScenarioRunner runner, PlacementHistory rebuilt) =>
        Assert.All(runner.Run.Log.Where(entry => entry.What is TraceEvent.PlacementChanged), entry =>
        {
            var (expected, actual) = (runner.Run.PlacementAt(entry.Number), rebuilt.GetAt(entry.Number));
            Assert.Equal(expected.Current.Tokens.AsEnumerable(), actual.Current.Tokens);
            Assert.Equal(expected.Next?.Tokens.AsEnumerable(), actual.Next?.Tokens.AsEnumerable());
            Assert.Equal((expected.Quorum, expected.NextQuorum), (actual.Quorum, actual.NextQuorum));
        });
}
