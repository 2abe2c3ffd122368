namespace DynamoKv.Client.Mergeable;

/// <summary>An immutable state whose merge is commutative, associative and idempotent.</summary>
internal interface IMergeableState<TSelf>
{
    /// <summary>The approximate size in bytes of the actors' entries, which no change can remove.</summary>
    int ActorBytes => 0;

    TSelf Merge(TSelf other);

    BinaryData ToJson();

    /// <summary>Returns false if this state could have been created after the other one was deleted.</summary>
    bool SharesHistoryWith(TSelf other);

    /// <summary>Returns true if this state has a numbered change by the actor that the other state lacks.</summary>
    bool IsAheadOf(TSelf other, string actor);
}
