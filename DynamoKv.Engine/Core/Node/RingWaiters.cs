namespace DynamoKv.Engine.Node;

/// <summary>Operations that a replica has refused for an old membership, until the newer one is known here.</summary>
internal sealed class RingWaiters<TPending>(NodeScope scope)
    where TPending : class
{
    private readonly List<(OperationId Id, TPending Attempt)> _waiting = [];

    /// <summary>Lets an attempt wait, and asks the replica for its membership.</summary>
    public void Add(OperationId id, TPending attempt, NodeId replica)
    {
        scope.RingIsNewerAt?.Invoke(replica);
        _waiting.Add((id, attempt));
    }

    /// <summary>Takes all out, and gives each that is still under way when its turn comes.</summary>
    /// <param name="pending">The newest attempt of each operation.</param>
    public IEnumerable<TPending> TakeAll(Dictionary<OperationId, TPending> pending)
    {
        var waiting = _waiting.ToArray();
        _waiting.Clear();
        return waiting.Where(one => pending.GetValueOrDefault(one.Id) == one.Attempt).Select(one => one.Attempt);
    }
}
