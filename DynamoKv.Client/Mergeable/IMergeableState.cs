namespace DynamoKv.Client.Mergeable;

/// <summary>An immutable state whose merge is commutative, associative and idempotent.</summary>
internal interface IMergeableState<TSelf>
{
    TSelf Merge(TSelf other);

    BinaryData ToJson();
}
