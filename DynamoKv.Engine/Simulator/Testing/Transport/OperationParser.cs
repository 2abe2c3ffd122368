using DynamoKv.Client;
using DynamoKv.Client.Transport;
using DynamoKv.Engine.DataApi;

namespace DynamoKv.Engine.Testing.Transport;

/// <summary>Converts a client's operation to an engine request, and rejects the input that a server rejects.</summary>
/// <remarks>Invalid input throws the <see cref="DynamoKvException"/> that the server's response would cause.</remarks>
internal sealed class OperationParser(Uri address, NodeOptions cluster)
{
    /// <summary>The largest value of the HTTP API's timeout_ms parameter.</summary>
    public const int MaxTimeoutMilliseconds = 60_000;

    private static Instant Now => Instant.After(ISimulationContext.Current!.Time.GetUtcNow() - DateTimeOffset.UnixEpoch);

    public ClientRequest.Get ParseGet(string key, GetOptions? options) => new(
        default,
        ParseKey(key),
        new RequestOptions(
            Read: ParseQuorum("r", options?.ReadQuorum, 1),
            PrimariesRead: ParseQuorum("pr", options?.PrimaryReadQuorum, 0),
            Timeout: ParseTimeout(options?.QuorumTimeout),
            IsSloppy: ParseSloppy(options?.SloppyQuorum)));

    /// <summary>Parses a put, or a delete if the value is null.</summary>
    public ClientRequest ParseWrite(
        string key, string? token, BinaryData? value, string contentType, WriteOptions? options)
    {
        var parsedKey = ParseKey(key);
        var quorum = new RequestOptions(
            Write: ParseQuorum("w", options?.WriteQuorum, 1),
            PrimariesWrite: ParseQuorum("pw", options?.PrimaryWriteQuorum, 0),
            Timeout: ParseTimeout(options?.QuorumTimeout),
            IsSloppy: ParseSloppy(options?.SloppyQuorum));
        return value is null
            ? new ClientRequest.Delete(default, parsedKey, quorum, ParseContext(parsedKey, token))
            : new ClientRequest.Put(
                default, parsedKey, quorum, ParseContent(value, contentType, options), ParseContext(parsedKey, token),
                OnlyIfAbsent: false);
    }

    public WriteConditions? ParseConditions(WriteOptions? options) => options switch
    {
        { IfMatch: { } tags } => new WriteConditions(
            EntityTagCondition.Parse(tags) ?? throw Reject(EntityTagCondition.DescribeMalformed("If-Match value")),
            IfNoneMatch: null),
        { IfAbsent: true } => new WriteConditions(IfMatch: null, EntityTagCondition.Parse("*")),
        _ => null,
    };

    /// <summary>Classifies a value that is the whole body of a put, and rejects an envelope for its own key.</summary>
    public EnvelopeKind ParseEnvelope(ClientRequest.Put put)
    {
        var envelope = PutEnvelope.Classify(put.Key, put.Content);
        return envelope == EnvelopeKind.ForThisKey ? throw RejectEnvelope() : envelope;
    }

    public DynamoKvException RejectEnvelope() => Reject(PutEnvelope.Refusal);

    private bool? ParseSloppy(bool? isSloppy)
    {
        Require(WriteLimits.FindSloppyProblem(isSloppy, cluster));
        return isSloppy;
    }

    private Key ParseKey(string text) => Key.TryCreate(text, out var key, out var error) ? key : throw Reject(error);

    private int? ParseQuorum(string name, int? count, int min) =>
        (int?)ParseInteger(name, count, min, cluster.Quorum.N);

    private TimeSpan? ParseTimeout(TimeSpan? timeout) =>
        ParseInteger("timeout_ms", NodeRequests.GetMilliseconds(timeout), 1, MaxTimeoutMilliseconds) is { } wait
            ? TimeSpan.FromMilliseconds(wait)
            : null;

    private long? ParseInteger(string name, long? value, int min, int max) => value > max
        ? throw Reject($"The query parameter '{name}' must be an integer from {min} to {max}, not '{value}'.")
        : value;

    private CausalContext? ParseContext(Key key, string? token) => token is null ? null
        : CausalContext.TryDecodeFor(key, token, out var context, out var error) ? context
        : throw Reject(error);

    private WriteContent ParseContent(BinaryData value, string contentType, WriteOptions? options)
    {
        var seconds = NodeRequests.GetTtlSeconds(options);
        Require(seconds is null ? null : WriteLimits.FindTimeToLiveProblem(seconds.Value));
        Require(WriteLimits.FindSizeProblem(value.Length), status: 413);
        Require(WriteLimits.FindContentTypeProblem(contentType));

        // The nodes keep these bytes, and the caller may reuse its buffer.
        return new WriteContent(value.ToArray(), contentType)
        {
            TimeToLive = options?.ExpiresAt is { } due ? WriteLimits.GetTimeToLive(due.ToUnixTimeMilliseconds(), Now)
                : seconds is null ? null : TimeSpan.FromSeconds(seconds.Value),
        };
    }

    private void Require(string? problem, int status = 400)
    {
        if (problem is not null)
        {
            throw Reject(problem, status);
        }
    }

    private DynamoKvException Reject(string problem, int status = 400) =>
        ExchangeErrors.FromServer(address, new ResponseFields { Status = status, Error = problem }, retryAfter: null);
}
