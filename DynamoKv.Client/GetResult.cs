using DynamoKv.Client.Mergeable.Caching;

namespace DynamoKv.Client;

/// <summary>The result of a read, with every concurrent value of the key.</summary>
/// <param name="Context">The context for the next write, even if the key does not exist.</param>
/// <param name="Siblings">The live versions. Deleted and expired versions are omitted.</param>
public sealed record GetResult(KeyContext Context, IReadOnlyList<StoredSibling> Siblings)
{
    /// <summary>The tag for <see cref="WriteOptions.IfMatch"/>, or null if the key does not exist.</summary>
    public string? ETag { get; init; }

    /// <summary>The response's X-Dynamo-Details header, which a server sends only on request.</summary>
    internal string? Details { get; init; }

    /// <summary>
    /// The client's latest delete of the key when the read ended. This is how a delete reaches a handle that is in the
    /// middle of a write, has no cached state, or uses a decorator of the client.
    /// </summary>
    internal ConfirmedDelete? LastDelete { get; init; }

    /// <summary>True if the key has at least one live value.</summary>
    public bool Exists => Siblings.Count > 0;

    /// <summary>Returns the value, merging siblings if there are several, or null if the key does not exist.</summary>
    /// <param name="merge">Combines two or more siblings into one value.</param>
    public BinaryData? Resolve(Func<IReadOnlyList<BinaryData>, BinaryData> merge)
    {
        ArgumentNullException.ThrowIfNull(merge);
        return Siblings switch
        {
            [] => null,
            [var only] => only.Value,
            _ => merge([.. Siblings.Select(sibling => sibling.Value)]),
        };
    }
}
