namespace DynamoKv.Client;

/// <summary>One operation of a batch. Batches use the cluster's R and W.</summary>
public closed record BatchOperation
{
    private BatchOperation(string key) => Key = key;

    /// <summary>The key that the operation reads or writes.</summary>
    public string Key { get; }

    /// <summary>Reads a key.</summary>
    public sealed record Get : BatchOperation
    {
        /// <summary>Creates a read of a key.</summary>
        public Get(string key)
            : base(key)
        {
        }
    }

    /// <summary>Writes a value.</summary>
    /// <param name="Context">The key and the versions to supersede.</param>
    /// <param name="Value">The new value.</param>
    /// <param name="Options">A TTL and conditions. Quorum options are not allowed.</param>
    public sealed record Put(KeyContext Context, BinaryData Value, WriteOptions? Options = null)
        : BatchOperation(Context.Key)
    {
        /// <summary>The key and the versions to supersede.</summary>
        public KeyContext Context { get; } = Context;
    }

    /// <summary>Deletes a key.</summary>
    /// <param name="Context">The key and the versions to delete.</param>
    /// <param name="Options">Conditions. Quorum options are not allowed.</param>
    public sealed record Delete(KeyContext Context, WriteOptions? Options = null) : BatchOperation(Context.Key)
    {
        /// <summary>The key and the versions to delete.</summary>
        public KeyContext Context { get; } = Context;
    }
}
