namespace DynamoKv.Engine.Node.Transfers;

/// <summary>The progress of an <see cref="OrphanedRowHandoff"/>.</summary>
/// <param name="WaitingFor">The sorted owners that had to be asked again, and have still not confirmed a row.</param>
/// <param name="RejectedCount">The number of rows that all their owners have rejected as possibly deleted.</param>
internal sealed record OrphanedRowStatus(ImmutableArray<NodeId> WaitingFor, long RejectedCount);
