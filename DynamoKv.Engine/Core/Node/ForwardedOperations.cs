namespace DynamoKv.Engine.Node;

/// <summary>
/// The operations that other nodes have passed to this one, settled or not, until their time is over. A request may
/// arrive twice, and carrying it out again could write over what came between.
/// </summary>
internal sealed class ForwardedOperations(NodeScope scope)
{
    private readonly OperationSet _known = new();
    private readonly SharedTimeouts _shared = new();

    public bool Contains(OperationId operation) => _known.Contains(operation);

    /// <summary>Notes one that has a timer of its own. False: it is known.</summary>
    public bool TryAdd(OperationId operation) => _known.Add(operation);

    /// <summary>Notes one that goes in bulk, and so shares its timer with the others of this step.</summary>
    public void AddGathered(OperationId operation)
    {
        _known.Add(operation);
        if (!_shared.TryShare(operation))
        {
            scope.Outbox.Schedule(scope.Options.RequestTimeout, new NodeTimer.OperationTimeout(operation));
        }
    }

    public void EndGathering() => _shared.EndStep();

    public void On(NodeTimer.OperationTimeout timer)
    {
        _known.Remove(timer.Operation);
        foreach (var other in _shared.Take(timer.Operation))
        {
            _known.Remove(other);
        }
    }
}
