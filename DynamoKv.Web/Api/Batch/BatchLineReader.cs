namespace DynamoKv.Web.Api.Batch;

/// <summary>
/// Parses and authorizes the lines of a batch request. An invalid or forbidden line produces an error response.
/// </summary>
/// <param name="options">The options that apply to every line.</param>
/// <param name="authorizer">Checks the scope of each line.</param>
internal sealed class BatchLineReader(BatchRequestOptions options, BatchAuthorizer authorizer)
{
    /// <summary>Parses one batch line. Invalid input produces an error response instead of an exception.</summary>
    /// <param name="bytes">The line, or null if the line was too long. The buffer is not retained.</param>
    public PendingBatchOperation Read(ReadOnlyMemory<byte>? bytes)
    {
        var size = bytes?.Length ?? 0;
        BatchLineRequest? request = null;
        try
        {
            request = BatchLineParser.Parse(bytes ?? throw CreateLineTooLongError());
            return Authorize(BatchLine.FromRequest(request, options), size);
        }
        catch (Exception problem) when (ApiErrorMiddleware.IsExpected(problem))
        {
            var (status, error) = ApiErrorMiddleware.MapException(problem);
            return new PendingBatchOperation(size, BatchResponseFactory.CreateError(request?.Op, request?.Key, status, error));
        }
    }

    private PendingBatchOperation Authorize(BatchLine line, int size)
    {
        if (authorizer.FindDenial(line) is not { } denial)
        {
            return new PendingBatchOperation(size, line);
        }

        authorizer.LogDenial(line);
        return new PendingBatchOperation(size, denial);
    }

    private static ApiException CreateLineTooLongError() => new(StatusCodes.Status413PayloadTooLarge, "The line exceeds the 4 MiB limit.");
}
