// Tests that timers round-trip through the event queue's packed format.
using DynamoKv.Engine.Simulation.Runtime.Nodes;

namespace DynamoKv.Tests.Simulation;

public sealed class TimerEventConverterTests
{
    [Theory]
    [InlineData("east-1")]
    [InlineData("west-1")] // This name has the same suffix as the other node's name.
    [InlineData("south-1")] // This node is not in the node table.
    public void Timer_round_trips_through_a_scheduled_event(string name)
    {
        var nodes = new NodeTable([new(new NodeId("east-1")), new(new NodeId("west-1"))]);
        var operation = new OperationId(new NodeId(name), long.MaxValue);
        NodeTimer[] timers =
        [
            new NodeTimer.OperationTimeout(operation), new NodeTimer.ForwardTimeout(operation, new NodeId(name)),
            new NodeTimer.FallbackDue(operation), new NodeTimer.ProbeSuspects(),
        ];

        var waiting = timers.Select(timer => TimerEventConverter.ToEvent(timer, new Instant(5), node: 1, incarnation: 2, cause: 3, nodes));

        Assert.Equal(timers, waiting.Select(due => TimerEventConverter.ToTimer(due, nodes)));
    }
}
