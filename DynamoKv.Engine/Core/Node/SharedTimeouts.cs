namespace DynamoKv.Engine.Node;

/// <summary>Operations that begin in one step and have the same time: the timer of the first stands for all.</summary>
internal sealed class SharedTimeouts
{
    private readonly Dictionary<OperationId, OperationId[]> _others = []; // by the first
    private readonly List<OperationId> _gathered = [];
    private OperationId? _first;

    /// <summary>True: it shares the timer of an earlier one. False: it is the first, and has to set it.</summary>
    public bool TryShare(OperationId operation)
    {
        if (_first is null)
        {
            _first = operation;
            return false;
        }

        _gathered.Add(operation);
        return true;
    }

    public void EndStep()
    {
        if (_first is { } first && _gathered.Count > 0)
        {
            _others.Add(first, [.. _gathered]);
            _gathered.Clear();
        }

        _first = null;
    }

    /// <summary>The timer of an operation is due: gives the others that it stands for.</summary>
    public OperationId[] Take(OperationId first) => _others.Remove(first, out var others) ? others : [];
}
