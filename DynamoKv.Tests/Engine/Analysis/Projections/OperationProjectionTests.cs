// Tests how log events update the state of operations in a snapshot.
using DynamoKv.Engine.Projections;
using static DynamoKv.Tests.Projections.EventLogBuilder;

namespace DynamoKv.Tests.Projections;

public sealed class OperationProjectionTests
{
    private static EventLogBuilder LogWithRunningPut => new EventLogBuilder()
        .Append(A, new TraceEvent.RequestEntered(PutRequest)).Append(B, CreateCoordinatingEvent(OperationKind.Put));

    [Fact]
    public void Operation_records_its_coordinator_and_replicas_when_coordination_starts()
    {
        var operation = Assert.Single(LogWithRunningPut.Snapshot.Operations);
        Assert.Equal((B, 2, OperationState.Running), (operation.Coordinator, operation.Required, operation.State));
        Assert.Equal([B, C, D], operation.Replicas);
    }

    [Fact]
    public void Completed_put_is_marked_as_succeeded() => Assert.Equal(
        OperationState.Succeeded, LogWithRunningPut.Append(B, new TraceEvent.OperationSettled(WriteResponse)).Snapshot.Operations[0].State);

    [Fact]
    public void Late_acknowledgement_is_counted_after_the_operation_completes() => Assert.Equal(3, LogWithRunningPut
        .Append(B, new TraceEvent.OperationSettled(WriteResponse))
        .Append(B, new TraceEvent.AnswerCounted(FirstOperationId, D, true, 3, 2)).Snapshot.Operations[0].Reached);

    [Fact]
    public void Outcome_of_a_timed_out_put_is_unknown()
    {
        var late = new ClientResponse.TimedOut(FirstOperationId, B, TwoOfThreeParticipation, OperationKind.Put, TimeSpan.FromSeconds(1));
        Assert.Equal(
            OperationState.Unknown, LogWithRunningPut.Append(A, new TraceEvent.ClientAnswered(late)).Snapshot.Operations[0].State);
    }

    [Fact]
    public void Outcome_is_unknown_if_the_entry_node_crashes() => Assert.Equal(
        OperationState.Unknown,
        LogWithRunningPut.Append(null, new WorldEvent.NodeCrashed(A, CrashLoss.Memory, "test")).Snapshot.Operations[0].State);

    [Fact]
    public void Snapshot_keeps_only_the_newest_operations()
    {
        var story = new EventLogBuilder();
        for (var number = 1; number <= ClusterSnapshot.MaxOperations + 5; number++)
        {
            story.Append(A, new TraceEvent.RequestEntered(
                new ClientRequest.Get(new OperationId(A, number), Cart, RequestOptions.None)));
        }

        Assert.Equal(ClusterSnapshot.MaxOperations, story.Snapshot.Operations.Count);
        Assert.Equal(6, story.Snapshot.Operations[0].Id.Number);
    }
}
