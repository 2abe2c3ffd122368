using System.Text.Json;
using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Running;
using DynamoKv.Web.Sessions.Archive;

namespace DynamoKv.Tests.Architecture;

/// <summary>Checks that programs and stored JSON can still use the former names of renamed members.</summary>
public sealed class FormerNameTests
{
    [Fact]
    public void A_program_with_the_former_names_gets_the_same_outcome()
    {
        const string Scenario = "dynamokv: 1\nname: former\nuntil: 1s\n";
        var file = ScenarioReader.Require(Scenario + "by_hand: [ { at: 500ms, crash: { node: B } } ]");
        var former = ScenarioReader.Require(Scenario) with { ByHand = file.ByHand };
        using var runner = new ScenarioRunner(
            former, ScenarioRunner.Begin(former, 1, new MemoryStoreFactory(), new RunOptions()));

        runner.Advance(ScenarioRunner.EndOf(former));

        Assert.Equal((true, 1), (runner.IsOver, runner.Run.ByHandDone));
        Assert.Equal(ScenarioRunner.RunToEnd(file, 1).Hash, runner.BeginJudging().ToEnd().Hash);
    }

    [Theory]
    [InlineData(typeof(NodeSnapshot), "LifeBegan", nameof(NodeSnapshot.StartedAt))]
    [InlineData(typeof(HistoryRow), "Meant", nameof(HistoryRow.RequestedKind))]
    public void Json_keeps_the_former_name(Type type, string former, string current)
    {
        var names = new JsonSerializerOptions(LogEntryJson.Options).GetTypeInfo(type).Properties
            .Where(property => property is { Get: not null, Set: not null }).Select(property => property.Name).ToList();

        Assert.Contains(former, names);
        Assert.DoesNotContain(current, names);
    }
}
