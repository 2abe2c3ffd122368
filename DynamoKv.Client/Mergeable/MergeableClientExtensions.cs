using DynamoKv.Client.Mergeable.Caching;

namespace DynamoKv.Client.Mergeable;

/// <summary>Operations on all the mergeable values that a client has changed.</summary>
public static class MergeableClientExtensions
{
    /// <summary>Writes the pending changes of every key, and reports whether they were stored.</summary>
    /// <returns>Applied if all of them were stored. Otherwise Unknown, with the first error as its cause.</returns>
    public static Task<WriteResponse> FlushAsync(
        this IDynamoKvClient client, CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(client);
        return MergeableCache.Of(client).FlushAsync(cancellationToken);
    }
}
