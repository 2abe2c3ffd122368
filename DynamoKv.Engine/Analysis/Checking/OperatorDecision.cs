namespace DynamoKv.Engine.Checking;

/// <summary>An accepted command by which an operator gave up a member's data. The event log does not show it.</summary>
/// <param name="IsForgotten">
/// True for "forget" and "replace", which give up the member's disk. False for a leave that was committed while the
/// member was silent, which gives up its hints and any row that no other replica has.
/// </param>
internal sealed record OperatorDecision(NodeId Member, bool IsForgotten);
