// Timers come out of the queue as they went in.
using DynamoKv.Engine.Simulation.Runtime;

namespace DynamoKv.Tests.Simulation;

public sealed class WaitingTimersTests
{
    [Theory]
    [InlineData("east-1")]
    [InlineData("west-1")] // ends as the other does
    [InlineData("south-1")] // a member that nobody has started
    public void A_timer_is_the_same_when_it_is_due(string name)
    {
        var nodes = new NodeTable([new(new NodeId("east-1")), new(new NodeId("west-1"))]);
        var operation = new OperationId(new NodeId(name), long.MaxValue);
        NodeTimer[] timers =
        [
            new NodeTimer.OperationTimeout(operation), new NodeTimer.ForwardTimeout(operation, new NodeId(name)),
            new NodeTimer.FallbackDue(operation), new NodeTimer.ProbeSuspects(),
        ];

        var waiting = timers.Select(timer => WaitingTimers.EventOf(timer, new Instant(5), node: 1, life: 2, cause: 3, nodes));

        Assert.Equal(timers, waiting.Select(due => WaitingTimers.TimerOf(due, nodes)));
    }
}
