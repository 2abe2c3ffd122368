// Tests that the rings of a recorded run follow its joins and leaves.
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Running;
using DynamoKv.Web.Sessions.Archive;

namespace DynamoKv.Tests.Sessions.Archive;

public sealed class RecordedPlacementsTests
{
    [Fact]
    public void The_rebuilt_rings_equal_those_of_the_run()
    {
        var file = ScenarioReader.Require("""
            dynamokv: 1
            name: changing
            until: 20s
            settle: 1s
            faults:
              - { id: join, at: 1s, join: { node: F, tokens: 5 } }
              - { id: leave, at: 10s, leave: { node: B } }
            """);
        using var runner = new ScenarioRunner(file, seed: 1, new MemoryStoreFactory());
        runner.Advance(runner.End.SinceStart);

        var rebuilt = RecordedPlacements.FromLog(file, runner.Run.Log);

        Assert.Equal("ACDEF", string.Concat(rebuilt.Latest.Current.Members.Select(member => member.Id.Value)));
        Assert.All(runner.Run.Log.Where(entry => entry.What is TraceEvent.PlacementChanged), entry =>
        {
            var (expected, actual) = (runner.Run.PlacementAt(entry.Number), rebuilt.GetAt(entry.Number));
            Assert.Equal(expected.Current.Tokens.AsEnumerable(), actual.Current.Tokens);
            Assert.Equal(expected.Next?.Tokens.AsEnumerable(), actual.Next?.Tokens.AsEnumerable());
        });
        Assert.Throws<InvalidDataException>(
            () => RecordedPlacements.FromLog(file with { Faults = [] }, runner.Run.Log));
    }
}
