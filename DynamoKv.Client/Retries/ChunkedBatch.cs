using DynamoKv.Client.Transport;

namespace DynamoKv.Client.Retries;

/// <summary>Sends one batch as a series of requests, each small enough to finish within the attempt timeout.</summary>
/// <remarks>Failed operations are not retried, because later operations on their keys may already have run.</remarks>
internal sealed class ChunkedBatch(INodeTransport transport, RetryRunner runner, BatchOperation[] operations)
{
    public const int MaxChunkOperations = 256;
    public const int MaxChunkBytes = 2 * 1024 * 1024;

    private readonly BatchResult[] _results = new BatchResult[operations.Length];

    // An unknown write can still execute, so a later chunk must not overtake it with an operation on the same key.
    private readonly Dictionary<string, DynamoKvException> _unknownWrites = new(StringComparer.Ordinal);
    private DynamoKvException? _stopCause;
    private int _next;

    public async Task<IReadOnlyList<BatchResult>> RunAsync(CancellationToken cancellationToken)
    {
        cancellationToken.ThrowIfCancellationRequested();
        while (TakeChunk() is { Count: > 0 } indexes)
        {
            BatchOperation[] chunk = [.. indexes.Select(index => operations[index])];
            var results = await SendAsync(chunk, isFirst: indexes[0] == 0, cancellationToken)
                .ConfigureAwait(ISimulationContext.IsActive);
            for (var position = 0; position < chunk.Length; position++)
            {
                _results[indexes[position]] = results[position];
                if (results[position].Write?.Cause is { } cause)
                {
                    _unknownWrites[chunk[position].Key] = cause;
                }
            }
        }

        return _results;
    }

    private static BatchResult Skip(string reason, DynamoKvException cause) => new()
    {
        Error = new DynamoKvException(cause.Error, $"The operation was not sent, because {reason}.", cause),
    };

    /// <summary>Returns the indexes of the next chunk, and fails the operations that must not be sent.</summary>
    private List<int> TakeChunk()
    {
        List<int> indexes = [];
        for (var bytes = 0L; _next < operations.Length && indexes.Count < MaxChunkOperations; _next++)
        {
            var operation = operations[_next];
            if (_stopCause is not null)
            {
                _results[_next] = Skip("an earlier part of the batch failed or timed out", _stopCause);
            }
            else if (_unknownWrites.TryGetValue(operation.Key, out var cause))
            {
                _results[_next] = Skip("an earlier write to its key has an unknown outcome", cause);
            }
            else
            {
                bytes += operation is BatchOperation.Put put ? put.Value.Length : 0;
                if (bytes > MaxChunkBytes && indexes.Count > 0)
                {
                    break;
                }

                indexes.Add(_next);
            }
        }

        return indexes;
    }

    private async Task<IReadOnlyList<BatchResult>> SendAsync(
        BatchOperation[] chunk, bool isFirst, CancellationToken cancellationToken)
    {
        var isReadOnly = chunk.All(operation => operation is BatchOperation.Get);
        var call = new RetriedCall<IReadOnlyList<BatchResult>>(
            "batch", (node, token) => transport.BatchAsync(node, chunk, token))
        {
            BatchSize = chunk.Length,
            OnTimeout = isReadOnly ? null : cause => StopAfterTimeout(chunk, cause),
            FindUnknownCause = static results =>
                results.Select(result => result.Write?.Cause).FirstOrDefault(cause => cause is not null),
        };
        try
        {
            return await runner.RunAsync(call, cancellationToken).ConfigureAwait(ISimulationContext.IsActive);
        }
        catch (DynamoKvException error) when (!isFirst || (isReadOnly && error.Error == DynamoKvError.Timeout))
        {
            // An exception would tell the caller that the earlier chunks were not applied either.
            _stopCause = error;
            return [.. chunk.Select(_ => new BatchResult { Error = error })];
        }
    }

    private BatchResult[] StopAfterTimeout(BatchOperation[] chunk, DynamoKvException cause)
    {
        _stopCause = cause;
        var failedRead = new BatchResult { Error = cause };
        var unknownWrite = new BatchResult { Write = new WriteResponse(WriteOutcome.Unknown) { Cause = cause } };
        return [.. chunk.Select(operation => operation is BatchOperation.Get ? failedRead : unknownWrite)];
    }
}
