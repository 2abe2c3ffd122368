using DynamoKv.Web.Sessions.Access;

namespace DynamoKv.Web.Api.Batch;

/// <summary>
/// Parses and authorizes the lines of a batch request. An invalid or forbidden line produces an error response.
/// </summary>
/// <param name="session">The run or cluster that executes the batch.</param>
/// <param name="options">The options that apply to every line.</param>
/// <param name="scopes">The scopes granted to the client's access token.</param>
/// <param name="onMissingScope">Called once for each required scope that the token lacks.</param>
internal sealed class BatchLineReader(
    IClusterSession session, BatchRequestOptions options, AccessScope scopes, Action<AccessScope> onMissingScope)
{
    private AccessScope _reportedMissingScopes;

    /// <summary>Parses one batch line. Invalid input produces an error response instead of an exception.</summary>
    /// <param name="bytes">The line, or null if the line was too long. The buffer is not retained.</param>
    public PendingBatchOperation Read(ReadOnlyMemory<byte>? bytes)
    {
        var size = bytes?.Length ?? 0;
        BatchLineRequest? request = null;
        try
        {
            request = BatchLineParser.Parse(bytes ?? throw CreateLineTooLongError());
            return Authorize(BatchLine.FromRequest(request, session, options), size);
        }
        catch (Exception problem) when (ApiErrorMiddleware.IsExpected(problem))
        {
            var (status, error) = ApiErrorMiddleware.MapException(problem);
            return new PendingBatchOperation(size, BatchResponseFactory.CreateError(request?.Op, request?.Key, status, error));
        }
    }

    private PendingBatchOperation Authorize(BatchLine line, int size)
    {
        var needed = line.Kind == OperationKind.Get ? AccessScope.Read : AccessScope.Write;
        if (scopes.HasFlag(needed))
        {
            return new PendingBatchOperation(size, line);
        }

        if (!_reportedMissingScopes.HasFlag(needed))
        {
            _reportedMissingScopes |= needed;
            onMissingScope(needed);
        }

        return new PendingBatchOperation(size, BatchResponseFactory.CreateError(line.OperationName, line.Key.Text, StatusCodes.Status403Forbidden,
            $"The access token does not have the '{needed.ToScopeString()}' scope."));
    }

    private static ApiException CreateLineTooLongError() => new(StatusCodes.Status413PayloadTooLarge, "The line exceeds the 4 MiB limit.");
}
