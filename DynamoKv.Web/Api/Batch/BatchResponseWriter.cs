using System.Buffers;
using System.IO.Pipelines;
using System.Runtime.ExceptionServices;
using DynamoKv.Engine.DataApi;
using DynamoKv.Web.Api.Data;
using DynamoKv.Web.Api.Http.Bodies;
using DynamoKv.Web.Live.Overload;

namespace DynamoKv.Web.Api.Batch;

/// <summary>Writes the NDJSON response lines of a batch.</summary>
internal sealed class BatchResponseWriter(PipeWriter output, ReadSizeEstimator sizeEstimator) : IDisposable
{
    private static readonly SearchValues<char> UnescapedChars = SearchValues.Create(
        [.. Enumerable.Range(' ', '~' - ' ' + 1).Select(code => (char)code).Where(letter => letter is not ('"' or '\\'))]);

    private readonly NdjsonWriter _writer = new(output);

    public bool NeedsFlush => _writer.NeedsFlush;

    /// <summary>Writes the response for a completed operation.</summary>
    /// <exception cref="Exception">The operation failed with an internal server error.</exception>
    public void Write(PendingBatchOperation operation)
    {
        var (line, outcome) = operation.TakeResult();
        if (outcome is ClientResponse.Read read)
        {
            sizeEstimator.RecordRead(read.Versions);
        }

        if (outcome is not ClientResponse.Stored stored || !TryWriteFastPath(line!, stored))
        {
            Write(outcome switch
            {
                ClientResponse response => BatchResponseFactory.FromResponse(line!, response),
                Exception exception => CreateErrorResponse(line!, exception),
                _ => (BatchAnswer)outcome,
            });
        }
    }

    public ValueTask FlushAsync(CancellationToken cancellation) => _writer.FlushAsync(cancellation);

    /// <inheritdoc/>
    public void Dispose() => _writer.Dispose();

    /// <summary>
    /// Writes the response to a successful put or delete without allocating. Returns false if the key needs JSON
    /// escaping, or if the response needs a warning.
    /// </summary>
    private bool TryWriteFastPath(BatchLine line, ClientResponse.Stored stored)
    {
        if (line.Warning is not null || line.Key.Text.AsSpan().ContainsAnyExcept(UnescapedChars))
        {
            return false;
        }

        var (buffer, isPut) = (_writer.Buffer, line.Kind == OperationKind.Put);
        buffer.Write(isPut ? "{\"op\":\"put\",\"key\":\""u8 : "{\"op\":\"delete\",\"key\":\""u8);
        buffer.Advance(Encoding.ASCII.GetBytes(line.Key.Text, buffer.GetSpan(line.Key.Text.Length)));
        buffer.Write("\",\"status\":200,\"context\":\""u8);
        stored.Context.EncodeFor(line.Key, buffer);
        if (VersionTags.HasWrittenETag(stored))
        {
            buffer.Write("\",\"new_etag\":\""u8);
            VersionTags.WriteUnquotedETag(stored.Versions, buffer);
        }

        buffer.Write("\"}\n"u8);
        return true;
    }

    private void Write(BatchAnswer answer) => _writer.Write(answer, BatchJson.Default.BatchAnswer);

    private static BatchAnswer CreateErrorResponse(BatchLine line, Exception exception)
    {
        if (!ApiErrorMiddleware.IsExpected(exception))
        {
            ExceptionDispatchInfo.Throw(exception);
        }

        var (status, error) = ApiErrorMiddleware.MapException(exception);
        return BatchResponseFactory.CreateError(line.OperationName, line.Key.Text, status, error) with
        {
            Applied = line.Kind == OperationKind.Get ? null : UnappliedWrite.GetField(exception),
        };
    }
}
