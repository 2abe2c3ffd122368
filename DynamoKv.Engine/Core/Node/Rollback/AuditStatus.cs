namespace DynamoKv.Engine.Node.Rollback;

/// <summary>The progress of a <see cref="RollbackAudit"/>.</summary>
/// <param name="WaitingFor">The sorted members whose responses the audit needs. May be empty.</param>
/// <param name="UndecidedKeys">The number of keys that the audit has visited and could not decide yet.</param>
internal sealed record AuditStatus(ImmutableArray<NodeId> WaitingFor, int UndecidedKeys);
