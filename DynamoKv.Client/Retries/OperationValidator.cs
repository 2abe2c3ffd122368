using System.Buffers;

namespace DynamoKv.Client.Retries;

/// <summary>Rejects invalid arguments before any request is sent.</summary>
internal static class OperationValidator
{
    private const string TimeoutProblem = "QuorumTimeout must be positive. Omit it to use the cluster's setting.";

    private const string MissingETagProblem =
        "IfMatch is null, so the write would have no condition. A missing key has no ETag, so set IfAbsent instead. "
        + "If a write returned no ETag, read the key to get one. For a write without a condition, omit IfMatch.";

    public static void ValidateRead(string key, GetOptions? options)
    {
        ArgumentException.ThrowIfNullOrEmpty(key);
        ValidateUnicode(key, nameof(key));
        var problem = options switch
        {
            { ReadQuorum: < 1 } => "ReadQuorum must be at least 1.",
            { PrimaryReadQuorum: < 0 } => "PrimaryReadQuorum must not be negative.",
            { QuorumTimeout.Ticks: <= 0 } => TimeoutProblem,
            _ => null,
        };
        if (problem is not null)
        {
            throw new ArgumentException(problem, nameof(options));
        }
    }

    public static void ValidateWrite(KeyContext context, WriteOptions? options, bool isDelete)
    {
        ArgumentNullException.ThrowIfNull(context);
        ValidateUnicode(context.Key, nameof(context));
        ValidateWriteOptions(options, isDelete);
    }

    public static void ValidateWriteOptions(WriteOptions? options, bool isDelete)
    {
        var problem = options switch
        {
            { WriteQuorum: < 1 } => "WriteQuorum must be at least 1.",
            { PrimaryWriteQuorum: < 0 } => "PrimaryWriteQuorum must not be negative.",
            { QuorumTimeout.Ticks: <= 0 } => TimeoutProblem,
            { TimeToLive: not null } when isDelete => "A delete cannot have a TimeToLive. Remove the option.",
            { TimeToLive.Ticks: <= 0 } =>
                "TimeToLive must be positive. For a value that never expires, omit it, and in an update also set "
                + "KeepTimeToLive to false.",
            { IsETagMissing: true, IfAbsent: false } => MissingETagProblem,
            { IfMatch.Length: 0 } => "IfMatch is empty. Set it to the ETag of a read, or omit it for no condition.",
            { IfMatch: not null, IfAbsent: true } => "IfMatch and IfAbsent can never both hold. Set only one.",
            _ => null,
        };
        if (problem is not null)
        {
            throw new ArgumentException(problem, nameof(options));
        }
    }

    public static void ValidateBatch(IReadOnlyList<BatchOperation> operations)
    {
        ArgumentNullException.ThrowIfNull(operations);
        for (var index = 0; index < operations.Count; index++)
        {
            try
            {
                ValidateBatchOperation(operations[index]);
            }
            catch (ArgumentException problem)
            {
                throw new ArgumentException(
                    $"The operation at index {index} is invalid, so the batch was not sent. {problem.Message}",
                    nameof(operations),
                    problem);
            }
        }
    }

    /// <summary>Rejects unpaired surrogates. UTF-8 would replace them, so different keys would collide.</summary>
    public static void ValidateUnicode(ReadOnlySpan<char> text, string parameterName)
    {
        while (text.IndexOfAnyInRange('\uD800', '\uDFFF') is >= 0 and var index)
        {
            if (Rune.DecodeFromUtf16(text[index..], out _, out var length) != OperationStatus.Done)
            {
                throw new ArgumentException(
                    "A key must be valid Unicode, but this one contains an unpaired surrogate.", parameterName);
            }

            text = text[(index + length)..];
        }
    }

    private static void ValidateBatchOperation(BatchOperation operation)
    {
        ArgumentNullException.ThrowIfNull(operation);
        ValidateRead(operation.Key, null);
        var options = operation switch
        {
            BatchOperation.Put { Value: null } => throw new ArgumentException("A put requires a value."),
            BatchOperation.Put put => put.Options,
            BatchOperation.Delete delete => delete.Options,
            _ => null,
        };
        ValidateWriteOptions(options, operation is BatchOperation.Delete);
        if (options is { OverridesQuorum: true })
        {
            throw new ArgumentException(
                "Batches use the cluster's quorums. Remove WriteQuorum, PrimaryWriteQuorum, SloppyQuorum and "
                + "QuorumTimeout, or send the write separately.");
        }
    }
}
