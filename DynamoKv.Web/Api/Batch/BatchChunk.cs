using DynamoKv.Web.Live.Overload;

namespace DynamoKv.Web.Api.Batch;

/// <summary>
/// A group of consecutive batch operations that are processed together. Grouping reduces synchronization, which would
/// otherwise cost more than the operations themselves.
/// </summary>
/// <param name="limiter">The limiter from which the chunk will take its capacity, or null for no limit.</param>
internal sealed class BatchChunk(ReadSizeEstimator sizeEstimator, WorkLimiter? limiter = null)
{
    private const int MaxLines = 128;
    private const int MaxLineBytes = 64 * 1024;
    private const long MaxBytes = BatchStreamResult.MaxBytes / 4;

    private readonly List<PendingBatchOperation> _operations = new(MaxLines);
    // A chunk starts as a whole, so it must be small against the limit.
    private readonly int _maxWeight = (limiter?.Status.Limit ?? int.MaxValue) / WorkQueue.LaneCount;
    private long _lineBytes;

    public IReadOnlyList<PendingBatchOperation> Operations => _operations;

    /// <summary>The size of the request lines plus the estimated size of the values they read, in bytes.</summary>
    public long EstimatedBytes { get; private set; }

    public int Weight { get; private set; }

    public bool IsFull => _operations.Count >= MaxLines || _lineBytes >= MaxLineBytes || EstimatedBytes >= MaxBytes
        || (Weight > 0 && Weight >= _maxWeight);

    public void Add(PendingBatchOperation operation)
    {
        _operations.Add(operation);
        operation.Weight = operation.Line is { } line ? GetWeight(line, operation.SizeInBytes) : 0;
        Weight += operation.Weight;
        _lineBytes += operation.SizeInBytes;
        EstimatedBytes += operation.SizeInBytes + (operation.Line?.Kind == OperationKind.Get ? sizeEstimator.EstimatedBytes : 0);
    }

    // The estimate's minimum guards against values that suddenly become large, which the batch's window already does.
    private int GetWeight(BatchLine line, int lineBytes)
    {
        var readBytes = line.Kind == OperationKind.Get ? limiter?.Weights.EstimateReadBytes(line.Key) ?? 0 : 0;
        return WorkWeights.FromBytes(lineBytes + (readBytes > ReadSizeEstimator.MinEstimateBytes ? readBytes : 0));
    }
}
