using DynamoKv.Engine.DataApi;
using DynamoKv.Web.Api.Data;
using DynamoKv.Web.Api.Riak;

namespace DynamoKv.Web.Api.Batch;

/// <summary>Converts engine responses to the response lines of a batch.</summary>
internal static class BatchResponseFactory
{
    public static BatchAnswer FromResponse(BatchLine line, ClientResponse response) => response switch
    {
        ClientResponse.Stored stored => new BatchAnswer(line.OperationName, line.Key.Text, StatusCodes.Status200OK)
        {
            Context = stored.Context.EncodeFor(line.Key),
            NewEtag = VersionTags.HasWrittenETag(stored) ? VersionTags.GetUnquotedETag(stored.Versions) : null,
            Message = line.Warning,
        },
        ClientResponse.Read read => FromRead(line, read),
        ClientResponse.NothingToDelete nothing => CreateNotFound(line, nothing.Context),
        _ => CreateError(line, response),
    };

    private static BatchAnswer FromRead(BatchLine line, ClientResponse.Read read)
    {
        var versions = read.Versions;
        if (!versions.HasLiveValue)
        {
            return CreateNotFound(line, versions.IsEmpty ? null : read.Context);
        }

        if (versions.Count > 1)
        {
            return new BatchAnswer(line.OperationName, line.Key.Text, StatusCodes.Status300MultipleChoices)
            {
                Siblings = ApiDtoMapper.ToSiblingInfos(versions),
                Etag = VersionTags.GetUnquotedETag(versions),
                Context = read.Context.EncodeFor(line.Key),
            };
        }

        var only = versions.Siblings[0];
        var (value, encoding) = ApiDtoMapper.EncodeValue(only.Value);
        return new BatchAnswer(line.OperationName, line.Key.Text, StatusCodes.Status200OK)
        {
            Value = value,
            Encoding = encoding,
            ContentType = only.ContentType,
            ContentEncoding = RiakMetadata.GetContentEncoding(only),
            Timestamp = ApiDtoMapper.ToSeconds(only.WrittenAt),
            ExpiresAt = only.ExpiresAt is { } due ? ApiDtoMapper.ToSeconds(due) : null,
            Etag = VersionTags.GetUnquotedETag(versions),
            Context = read.Context.EncodeFor(line.Key),
        };
    }

    public static BatchAnswer CreateError(string? op, string? key, int status, string error) =>
        new(op, key, status) { Error = error };

    private static BatchAnswer CreateNotFound(BatchLine line, CausalContext? context) =>
        new(line.OperationName, line.Key.Text, StatusCodes.Status404NotFound)
        {
            Error = "Key not found",
            Context = context?.EncodeFor(line.Key),
        };

    private static BatchAnswer CreateError(BatchLine line, ClientResponse response)
    {
        var (status, error) = FailedResponses.Describe(response);
        return new BatchAnswer(line.OperationName, line.Key.Text, status)
        {
            Error = error,
            Context = response.GetContext()?.EncodeFor(line.Key),
            Applied = line.Kind == OperationKind.Get ? null : UnappliedWrite.GetField(response),
        };
    }
}
