// Fixtures and response helpers for testing the Riak-compatible API.
using System.Text.Json;

namespace DynamoKv.Tests.Api.Riak;

/// <summary>The collection of Riak tests, which share one server but use separate buckets.</summary>
[CollectionDefinition(Name)]
public sealed class RiakCollection : ICollectionFixture<RiakServer>
{
    public const string Name = "riak clients";
}

/// <summary>A test server with its own cluster and helpers for common Riak client requests.</summary>
public sealed class RiakServer : ListeningServer
{
    private int _bucketCounter;

    /// <summary>The Accept header that the official Python client sends with every request.</summary>
    public const string PythonAcceptHeader = "multipart/mixed, application/json, */*;q=0.5";

    /// <summary>The Accept header that riak-js sends with every request.</summary>
    public const string RiakJsAcceptHeader = "multipart/mixed,application/json;q=0.7, */*;q=0.5";

    public string CreateBucketName() => string.Create(CultureInfo.InvariantCulture, $"bucket{Interlocked.Increment(ref _bucketCounter)}");

    /// <summary>Creates a bucket with allow_mult enabled and returns its path.</summary>
    public async Task<string> CreateSiblingBucketAsync()
    {
        var path = "/buckets/" + CreateBucketName();
        Assert.Equal(204, (await PutJsonAsync(path + "/props", "{\"props\":{\"allow_mult\":true}}")).Status);
        return path;
    }

    public Task<BufferedResponse> PutJsonAsync(string path, string json) => SendAsync(HttpMethod.Put, path, CreateJsonBody(json));

    public Task<BufferedResponse> StoreAsync(string path, string text, params (string Name, string Value)[] headers) =>
        SendAsync(HttpMethod.Put, path, CreateTextBody(text), headers);

    public Task<BufferedResponse> DeleteAsync(string path, params (string Name, string Value)[] headers) =>
        SendAsync(HttpMethod.Delete, path, null, headers);

    /// <summary>Writes two concurrent values and returns the path of the object.</summary>
    public async Task<string> CreateSiblingsAsync()
    {
        var path = await CreateSiblingBucketAsync() + "/keys/twice";
        await StoreAsync(path + "?w=3", "left");
        await StoreAsync(path + "?w=3", "right");
        return path;
    }

    public static StringContent CreateTextBody(string text) => new(text, Encoding.UTF8, "text/plain");

    public static StringContent CreateJsonBody(string json) => new(json, Encoding.UTF8, "application/json");
}

/// <summary>Parses and checks responses the way Riak clients do.</summary>
internal static class RiakResponseTestExtensions
{
    public static string GetVclock(this BufferedResponse reply) => reply.Headers["X-Riak-Vclock"];

    public static string GetETag(this BufferedResponse reply) => reply.Headers["ETag"].Trim('"');

    /// <summary>Splits a JSON stream after each closing brace, as the Python client does.</summary>
    public static JsonElement[] ParseJsonStream(this BufferedResponse reply) =>
        [.. reply.Text.Split('}', StringSplitOptions.RemoveEmptyEntries).Select(part => JsonElement.Parse(part + "}"))];

    /// <summary>Splits a multipart body into its parts, as the Python client does.</summary>
    public static (string Head, string Body)[] ParseMultipart(this BufferedResponse reply)
    {
        var boundary = reply.Headers["Content-Type"].Split("boundary=")[1];
        var parts = System.Text.RegularExpressions.Regex.Split(reply.Text, $"\r?\n--{boundary}(?:--)?\r?\n")[1..^1];
        return [.. parts.Select(part => part.Split("\r\n\r\n", 2)).Select(part => (part[0], part[1]))];
    }

    /// <summary>Asserts that the response is plain text with the given status and contains the given text.</summary>
    public static BufferedResponse AssertPlainText(this BufferedResponse reply, int status, string text)
    {
        Assert.Equal(status, reply.Status);
        Assert.Equal("text/plain", reply.MediaType);
        Assert.Contains(text, reply.Text, StringComparison.Ordinal);
        return reply;
    }
}
