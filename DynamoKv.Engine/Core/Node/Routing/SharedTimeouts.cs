namespace DynamoKv.Engine.Node.Routing;

/// <summary>Shares one timeout timer among operations that start together with the same timeout.</summary>
internal sealed class SharedTimeouts
{
    private readonly Dictionary<OperationId, OperationId[]> _operationsByTimerOwner = [];
    private readonly List<OperationId> _currentBatch = [];
    private OperationId? _timerOwner;

    /// <summary>Returns true if the operation can reuse a timer. Otherwise, the caller must schedule one.</summary>
    public bool TryShare(OperationId operation)
    {
        if (_timerOwner is null)
        {
            _timerOwner = operation;
            return false;
        }

        _currentBatch.Add(operation);
        return true;
    }

    public void EndStep()
    {
        if (_timerOwner is { } timerOwner && _currentBatch.Count > 0)
        {
            _operationsByTimerOwner.Add(timerOwner, [.. _currentBatch]);
            _currentBatch.Clear();
        }

        _timerOwner = null;
    }

    /// <summary>Removes and returns the operations that share <paramref name="timerOwner"/>'s timer.</summary>
    public OperationId[] RemoveGroup(OperationId timerOwner) => _operationsByTimerOwner.Remove(timerOwner, out var others) ? others : [];
}
