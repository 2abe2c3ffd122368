using DynamoKv.Client;

namespace DynamoKv.Tests.Client.Mergeable;

/// <summary>A decorator that changes nothing.</summary>
internal class ForwardingClient(IDynamoKvClient inner) : IDynamoKvClient
{
    public virtual Task<GetResult> GetAsync(string key, GetOptions? options, CancellationToken cancellationToken) =>
        inner.GetAsync(key, options, cancellationToken);

    public virtual Task<WriteResponse> PutAsync(
        KeyContext context, BinaryData value, WriteOptions? options, CancellationToken cancellationToken) =>
        inner.PutAsync(context, value, options, cancellationToken);

    public Task<WriteResponse> DeleteAsync(
        KeyContext context, WriteOptions? options, CancellationToken cancellationToken) =>
        inner.DeleteAsync(context, options, cancellationToken);

    public Task<WriteResponse> UpdateAsync(
        string key,
        Func<BinaryData?, BinaryData> change,
        Func<IReadOnlyList<BinaryData>, BinaryData> merge,
        UpdateOptions? options,
        CancellationToken cancellationToken) => inner.UpdateAsync(key, change, merge, options, cancellationToken);

    public IAsyncEnumerable<string> ListKeysAsync(string? prefix, CancellationToken cancellationToken) =>
        inner.ListKeysAsync(prefix, cancellationToken);

    public Task<IReadOnlyList<BatchResult>> BatchAsync(
        IReadOnlyList<BatchOperation> operations, CancellationToken cancellationToken) =>
        inner.BatchAsync(operations, cancellationToken);
}
