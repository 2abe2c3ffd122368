namespace DynamoKv.Engine.Node.Routing;

/// <summary>Detects duplicate forwarded requests by remembering each operation until it times out.</summary>
/// <remarks>Executing a duplicate could overwrite a write that was made in the meantime.</remarks>
internal sealed class ForwardedRequestDeduplicator(NodeScope scope)
{
    private readonly OperationSet _seenOperations = new();
    private readonly SharedTimeouts _sharedTimeouts = new();

    public bool Contains(OperationId operation) => _seenOperations.Contains(operation);

    /// <summary>Records an operation with its own timeout. Returns false if the operation is a duplicate.</summary>
    public bool TryAdd(OperationId operation) => _seenOperations.Add(operation);

    /// <summary>Records an operation that shares a timeout with the rest of its batch.</summary>
    public void AddBatched(OperationId operation)
    {
        _seenOperations.Add(operation);
        if (!_sharedTimeouts.TryShare(operation))
        {
            scope.Outbox.Schedule(scope.Options.RequestTimeout, new NodeTimer.OperationTimeout(operation));
        }
    }

    public void EndBatch() => _sharedTimeouts.EndStep();

    public void Handle(NodeTimer.OperationTimeout timer)
    {
        _seenOperations.Remove(timer.Operation);
        foreach (var other in _sharedTimeouts.RemoveGroup(timer.Operation))
        {
            _seenOperations.Remove(other);
        }
    }
}
