using DynamoKv.Client;

namespace DynamoKv.Tests.Testing.Transport;

/// <summary>Performs client operations, and records everything about their results that is not host-specific.</summary>
internal sealed class ClientTranscript(IDynamoKvClient client)
{
    private static readonly WriteOptions AllReplicas = new() { WriteQuorum = 3 };

    public List<string> Lines { get; } = [];

    /// <summary>The first word of each line, which names the outcome or error.</summary>
    public string Outcomes => string.Join(' ', Lines.Select(line => line.Split(' ')[0]));

    public async Task<GetResult?> GetAsync(string key, int quorum = 3) =>
        await RecordAsync(client.GetAsync(key, new GetOptions { ReadQuorum = quorum }), Describe);

    public Task<GetResult?> GetAsync(string key, GetOptions options) =>
        RecordAsync(client.GetAsync(key, options), Describe);

    /// <summary>Waits for all replicas by default, so that later results do not depend on timing.</summary>
    public Task<WriteResponse?> PutAsync(KeyContext context, BinaryData value, WriteOptions? options = null) =>
        RecordAsync(client.PutAsync(context, value, options ?? AllReplicas), Describe);

    public Task<WriteResponse?> PutAsync(KeyContext context, string value, WriteOptions? options = null) =>
        PutAsync(context, BinaryData.FromString(value, "text/plain"), options);

    public Task<WriteResponse?> DeleteAsync(KeyContext context, WriteOptions? options = null) =>
        RecordAsync(client.DeleteAsync(context, options ?? AllReplicas), Describe);

    public Task BatchAsync(params BatchOperation[] operations) => RecordAsync(
        client.BatchAsync(operations),
        results => string.Join('\n', results.Select(result =>
            result.Read is { } read ? Describe(read)
            : result.Write is { } write ? Describe(write)
            : Describe(result.Error!))));

    public Task ListAsync(string prefix) => RecordAsync(
        client.ListKeysAsync(prefix).ToListAsync().AsTask(), keys => $"Keys:{keys.Count} {string.Join(',', keys)}");

    private static string Describe(GetResult read) =>
        $"Values:{read.Siblings.Count} etag={read.ETag is not null} empty={read.Context.Token == "AQAA"} "
        + string.Join(' ', read.Siblings.Select(Describe).Order(StringComparer.Ordinal));

    private static string Describe(StoredSibling sibling) =>
        $"[{Convert.ToHexString(sibling.Value)} {sibling.Value.MediaType} written={sibling.WrittenAt is not null} "
        + $"ttl={sibling.ExpiresAt - sibling.WrittenAt}]";

    private static string Describe(WriteResponse write) =>
        $"{write.Outcome} etag={write.ETag is not null} key={write.Context?.Key} "
        + (write.Cause is { } cause ? Describe(cause) : "");

    private static string Describe(DynamoKvException error) =>
        $"{error.Error} status={error.Status} retry={error.RetryAfter} node={error.Node is not null}";

    private async Task<T?> RecordAsync<T>(Task<T> operation, Func<T, string> describe)
        where T : class
    {
        try
        {
            var result = await operation;
            Lines.AddRange(describe(result).Split('\n'));
            return result;
        }
        catch (DynamoKvException error)
        {
            Lines.Add(Describe(error));
            return null;
        }
    }
}
