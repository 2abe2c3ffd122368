using System.Text.Json;

namespace DynamoKv.Client;

/// <summary>Reads and writes the keys of a DynamoKv cluster. Implementations are safe for concurrent use.</summary>
/// <remarks>
/// A write that throws <see cref="DynamoKvException"/> was not applied. A write that may have been applied returns
/// <see cref="WriteOutcome.Unknown"/> instead. Canceling a write does not undo it, so its outcome is unknown too.
/// </remarks>
public interface IDynamoKvClient
{
    /// <summary>The options for JSON values, or null for the default options. A decorator must forward them.</summary>
    JsonSerializerOptions? SerializerOptions => null;

    /// <summary>Reads all siblings of a key, and the context for the next write. A missing key is not an error.</summary>
    /// <exception cref="DynamoKvException">The read failed.</exception>
    Task<GetResult> GetAsync(string key, GetOptions? options = null, CancellationToken cancellationToken = default);

    /// <summary>Writes a value to the context's key, superseding the versions that the context describes.</summary>
    /// <exception cref="DynamoKvException">The write was not applied.</exception>
    Task<WriteResponse> PutAsync(
        KeyContext context,
        BinaryData value,
        WriteOptions? options = null,
        CancellationToken cancellationToken = default);

    /// <summary>Deletes the versions that the context describes.</summary>
    /// <exception cref="DynamoKvException">The delete was not applied.</exception>
    Task<WriteResponse> DeleteAsync(
        KeyContext context, WriteOptions? options = null, CancellationToken cancellationToken = default);

    /// <summary>Reads a key, merges its siblings, changes the value, and writes it with the read's context.</summary>
    /// <remarks>The key keeps its expiration time, unless the options set or remove the TTL.</remarks>
    /// <param name="key">The key to update.</param>
    /// <param name="change">Returns the new value. Its argument is null if the key does not exist.</param>
    /// <param name="merge">Combines two or more siblings into one value.</param>
    /// <param name="options">Options for the read, the write and retries.</param>
    /// <param name="cancellationToken">Stops waiting for the update.</param>
    /// <exception cref="DynamoKvException">The update was not applied.</exception>
    Task<WriteResponse> UpdateAsync(
        string key,
        Func<BinaryData?, BinaryData> change,
        Func<IReadOnlyList<BinaryData>, BinaryData> merge,
        UpdateOptions? options = null,
        CancellationToken cancellationToken = default);

    /// <summary>Lists the live keys that start with a prefix, sorted by their UTF-8 bytes.</summary>
    /// <remarks>Each request does bounded work, so many deleted or expired keys take several requests.</remarks>
    /// <exception cref="DynamoKvException">The listing failed, or too few nodes responded to complete it.</exception>
    IAsyncEnumerable<string> ListKeysAsync(string? prefix = null, CancellationToken cancellationToken = default);

    /// <summary>
    /// Runs operations in a few large requests, and returns one result per operation, in order. Operations on the same
    /// key run in order, but a batch is not a transaction, so check each result.
    /// </summary>
    /// <exception cref="DynamoKvException">No operation of the batch was applied.</exception>
    Task<IReadOnlyList<BatchResult>> BatchAsync(
        IReadOnlyList<BatchOperation> operations, CancellationToken cancellationToken = default);
}
