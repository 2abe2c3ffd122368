using DynamoKv.Web.Api.Data;
using DynamoKv.Web.Api.Http.Bodies;

namespace DynamoKv.Web.Api.Riak;

/// <summary>Reads the value, content type, metadata headers and TTL of a Riak store request.</summary>
internal static class RiakContentReader
{
    public static async Task<WriteContent> ReadAsync(RiakRequestContext call)
    {
        var request = call.Http.Request;
        var type = request.ContentType is { Length: > 0 } named
            ? named
            : throw new RiakApiException(StatusCodes.Status400BadRequest, "Missing Content-Type request header");
        if (!IsMediaType(type))
        {
            throw new RiakApiException(
                StatusCodes.Status415UnsupportedMediaType, $"\"{type.Split(';')[0]}\" is not a valid media type for the Content-type header.\n");
        }

        var metadata = RiakMetadata.FromHeaders(request.Headers, call.Name);
        var timeToLive = DataEndpoints.ParseTimeToLive(call.Query);
        var value = await RequestBody.ReadEncodedValueAsync(call.Http);
        var content = new WriteContent(value, type) { Metadata = metadata, TimeToLive = timeToLive };
        return MistakenPut.FindRiakProblem(request, call.Name.ObjectKey, content) is { } problem
            ? throw RiakApiException.BadRequest(problem)
            : content;
    }

    private static bool IsMediaType(string type) =>
        WriteContent.IsContentType(type) && type.Split(';')[0].Split('/') is [{ Length: > 0 }, { Length: > 0 }];
}
