// Tests how similar operations in a real cluster are grouped in the diagram.
using DynamoKv.Tests.Live;
using DynamoKv.Web.UI.Views.Flow;

namespace DynamoKv.Tests.UI.Views.Flow;

public sealed class FlowOperationGroupsTests
{
    private static readonly NodeId A = new("A"), B = new("B"), C = new("C");

    [Theory]
    [InlineData(9, new[] { 3, 0, 0 })]
    [InlineData(2, new[] { 0, 3, 0 })]
    public void The_first_operation_represents_its_group_unless_another_is_selected(int selected, int[] sizes)
    {
        var groups = FlowOperationGroups.FromEntries([.. CreatePutEvents(1), .. CreatePutEvents(2), .. CreatePutEvents(3)], new OperationId(A, selected));

        Assert.Equal(sizes, GetGroupSizes(groups, 3));
    }

    [Fact]
    public void Operations_that_differ_in_time_replicas_or_outcome_are_not_grouped()
    {
        var groups = FlowOperationGroups.FromEntries(
            [.. CreatePutEvents(1), .. CreatePutEvents(2, at: 1), .. CreatePutEvents(3, replica: C),
                .. CreatePutEvents(4, isTimedOut: true), .. CreatePutEvents(5)[..2], .. CreatePutEvents(6)],
            null);

        Assert.Equal([2, 1, 1, 1, 1, 0], GetGroupSizes(groups, 6));
    }

    private static IEnumerable<int> GetGroupSizes(FlowOperationGroups groups, int count) =>
        Enumerable.Range(1, count).Select(number => groups.GetGroupSize(new OperationId(A, number)));

    private static LogEntry[] CreatePutEvents(int number, int at = 0, NodeId? replica = null, bool isTimedOut = false)
    {
        var put = LiveClusterHarness.Put($"k{number}", "milk") with { Operation = new OperationId(A, number) };
        TraceEvent[] steps =
        [
            new TraceEvent.RequestEntered(put),
            new TraceEvent.Coordinating(put.Operation, put.Kind, put.Key, [A, replica ?? B], 2),
            new TraceEvent.ClientAnswered(isTimedOut
                ? new ClientResponse.TimedOut(put.Operation, A, Participation.None, put.Kind, TimeSpan.Zero)
                : new ClientResponse.Written(put.Operation, A, Participation.None, SiblingSet.Empty, default)),
        ];
        return [.. steps.Select(what => new LogEntry(0, new Instant(at), A, 0, what))];
    }
}
