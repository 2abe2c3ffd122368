namespace DynamoKv.Engine.Node;

/// <summary>
/// The operations that other nodes have passed to this one, settled or not, until their time is over. A request may
/// arrive twice, and carrying it out again could write over what came between.
/// </summary>
internal sealed class ForwardedOperations(NodeScope scope)
{
    private readonly HashSet<OperationId> _known = [];
    private readonly Dictionary<OperationId, OperationId[]> _sharingTimer = []; // by the first of them
    private readonly List<OperationId> _gathered = [];

    public bool Contains(OperationId operation) => _known.Contains(operation);

    /// <summary>Notes one that has a timer of its own. False: it is known.</summary>
    public bool TryAdd(OperationId operation) => _known.Add(operation);

    /// <summary>Notes one that goes in bulk, and so has none.</summary>
    public void AddGathered(OperationId operation)
    {
        _known.Add(operation);
        _gathered.Add(operation);
    }

    /// <summary>Sets one timer for all that were gathered in this step.</summary>
    public void EndGathering()
    {
        if (_gathered is [var first, ..])
        {
            _sharingTimer.Add(first, [.. _gathered]);
            _gathered.Clear();
            scope.Outbox.Schedule(scope.Options.RequestTimeout, new NodeTimer.OperationTimeout(first));
        }
    }

    public void On(NodeTimer.OperationTimeout timer)
    {
        _known.Remove(timer.Operation);
        if (_sharingTimer.Remove(timer.Operation, out var all))
        {
            _known.ExceptWith(all);
        }
    }
}
