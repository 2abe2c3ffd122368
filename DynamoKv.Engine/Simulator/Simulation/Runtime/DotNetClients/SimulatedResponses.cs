using DynamoKv.Client;
using DynamoKv.Client.Transport;
using DynamoKv.Engine.DataApi;

namespace DynamoKv.Engine.Simulation.Runtime.DotNetClients;

/// <summary>
/// Converts engine responses to the fields of the server's response, which the client's own rules then classify.
/// </summary>
internal static class SimulatedResponses
{
    public static BatchResult ToResult(Uri address, BatchOperation operation, ClientResponse response, bool isInBatch)
    {
        var key = Key.Of(operation.Key);
        var fields = response switch
        {
            ClientResponse.Read read => FromRead(key, read, isInBatch),
            ClientResponse.Stored stored => new()
            {
                Status = 200,
                Context = stored.Context.EncodeFor(key),
                Dot = stored.Dot.ToString(),
                NewETag = stored is ClientResponse.Written written ? VersionTags.GetWrittenETag(written) : null,
            },
            ClientResponse.NothingToDelete nothing => NotFound(key, nothing.Context),
            _ => FromFailure(key, response),
        };
        fields.Key = operation.Key;
        fields.HasQuorumResult = !isInBatch && response is ClientResponse.QuorumMissed;
        return NodeResults.MatchLine(address, fields, operation) ?? throw new InvalidOperationException(
            $"Node {response.Coordinator} answered a {operation.GetType().Name} with {response.GetType().Name}.");
    }

    public static DynamoKvException Unreachable(Uri address) =>
        CreateError(address, DynamoKvError.Unreachable, "is unreachable: The connection was refused.");

    public static DynamoKvException ConnectionLost(Uri address) => CreateError(
        address, DynamoKvError.ConnectionLost, "did not send a complete response: The connection was closed.");

    private static DynamoKvException CreateError(Uri address, DynamoKvError error, string predicate) =>
        new(error, $"{ExchangeErrors.FormatAddress(address)} {predicate}") { Node = address };

    private static ResponseFields FromRead(Key key, ClientResponse.Read read, bool isInBatch)
    {
        var versions = read.Versions;
        if (!versions.HasLiveValue)
        {
            return NotFound(key, isInBatch && versions.IsEmpty ? null : read.Context);
        }

        return new ResponseFields
        {
            Status = versions.Count > 1 ? 300 : 200,
            Context = read.Context.EncodeFor(key),
            ETag = VersionTags.GetETag(versions),
            Siblings = [.. versions.Siblings.Where(one => !one.IsTombstone).Select(ToSibling)],
        };
    }

    private static ResponseFields NotFound(Key key, CausalContext? context) =>
        new() { Status = 404, Error = "Key not found", Context = context?.EncodeFor(key) };

    private static ResponseFields FromFailure(Key key, ClientResponse response)
    {
        var (status, error) = FailedResponses.Describe(response);
        return new ResponseFields
        {
            Status = status,
            Error = error,
            Context = response.GetContext()?.EncodeFor(key),
            IsUnapplied = FailedResponses.IsUnapplied(response),
        };
    }

    private static StoredSibling ToSibling(Sibling sibling) =>
        new(new BinaryData(sibling.Value, ValueMediaTypes.FromStored(sibling.ContentType)))
        {
            WrittenAt = ToDate(sibling.WrittenAt),
            ExpiresAt = sibling.ExpiresAt is { } expiresAt ? ToDate(expiresAt) : null,
        };

    private static DateTimeOffset ToDate(Instant instant) =>
        DateTimeOffset.UnixEpoch.AddTicks(instant.Microseconds * TimeSpan.TicksPerMicrosecond);
}
