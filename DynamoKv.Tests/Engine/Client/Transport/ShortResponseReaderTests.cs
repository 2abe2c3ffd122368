using DynamoKv.Client;
using DynamoKv.Client.Transport;
using static DynamoKv.Tests.Client.Transport.CannedResponseServer;

namespace DynamoKv.Tests.Client.Transport;

/// <summary>Tests how the transport reads short responses, including those that a proxy has changed.</summary>
public sealed class ShortResponseReaderTests : IDisposable
{
    private const string Applied = "Preference-Applied: return=minimal\r\n";
    private const string Context = "X-Dynamo-Context: AQAA\r\n";
    private const string Headers = Applied + Context + "X-Dynamo-Key: a%2F%2Fb\r\n";
    private const string RequestedKey = "a//b";

    // A value can look like the JSON response to its own read.
    private const string Lookalike = """{"key":"a//b","context":"AQAA","siblings":[]}""";

    private static readonly DynamoKvClientOptions Options = new() { ConnectTimeout = Timeout.InfiniteTimeSpan };

    private readonly HttpClient _http = new(HttpHandlerFactory.Create(Options));

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public void Dispose() => _http.Dispose();

    [Fact]
    public async Task A_read_takes_its_value_from_the_body_and_the_rest_from_headers()
    {
        using var server = new CannedResponseServer(Format(
            200,
            Lookalike,
            Headers + "Content-Type: application/vnd.dynamokv.value+json\r\nETag: \"t\"\r\n"
            + "X-Dynamo-Timestamp: 1.000001\r\nX-Dynamo-Expires-At: 60.000000\r\n"));

        var read = await GetAsync(server);

        var only = Assert.Single(read.Siblings);
        Assert.Equal((Lookalike, "application/json"), (only.Value.ToString(), only.Value.MediaType));
        Assert.Equal(("AQAA", "\"t\""), (read.Context.Token, read.ETag));
        Assert.Equal(DateTimeOffset.UnixEpoch.AddTicks(10_000_010), only.WrittenAt);
        Assert.Equal(DateTimeOffset.UnixEpoch.AddMinutes(1), only.ExpiresAt);
        Assert.Contains("Prefer: return=minimal\n", Assert.Single(server.Requests), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_value_is_read_as_a_value_if_a_proxy_hides_the_applied_preference()
    {
        using var server = new CannedResponseServer(Format(200, Lookalike, Headers[Applied.Length..]));

        Assert.Equal(Lookalike, Assert.Single((await GetAsync(server)).Siblings).Value.ToString());
    }

    [Theory]
    [InlineData("""["ann"]""")]
    [InlineData("{}")]
    [InlineData("")]
    public async Task A_short_read_without_its_headers_is_not_taken_for_a_missing_key(string value)
    {
        using var server = new CannedResponseServer(Format(200, value, Context));

        var error = await Assert.ThrowsAsync<DynamoKvException>(() => GetAsync(server));

        Assert.Equal(DynamoKvError.UnexpectedResponse, error.Error);
    }

    [Fact]
    public async Task A_write_takes_its_context_and_dot_from_headers()
    {
        using var server = new CannedResponseServer(Format(200, "", Headers + "X-Dynamo-Dot: A/1:3\r\n"));

        var write = await PutAsync(server);

        Assert.Equal((WriteOutcome.Applied, "AQAA", "A/1:3"), (write.Outcome, write.Context?.Token, write.Dot));
        Assert.Contains("Prefer: return=minimal\n", Assert.Single(server.Requests), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_chunked_value_survives_the_next_read()
    {
        static CannedResponseServer Serve(char letter) => new(
            $"HTTP/1.1 200 OK\r\nConnection: close\r\n{Headers}Transfer-Encoding: chunked\r\n\r\n"
            + $"2710\r\n{new string(letter, 10_000)}\r\n0\r\n\r\n");
        using CannedResponseServer first = Serve('a'), second = Serve('b');

        var read = await GetAsync(first);
        await GetAsync(second);

        Assert.Equal(new string('a', 10_000), Assert.Single(read.Siblings).Value.ToString());
    }

    [Theory]
    [InlineData(Applied + Context + "X-Dynamo-Key: a%2Fb\r\n", 0, DynamoKvError.UnexpectedResponse)]
    [InlineData(Applied + Context, 0, DynamoKvError.UnexpectedResponse)]
    [InlineData(Applied + "X-Dynamo-Key: a%2F%2Fb\r\n", 0, DynamoKvError.UnexpectedResponse)]
    [InlineData(Headers, 1, DynamoKvError.ConnectionLost)]
    public async Task A_response_for_another_key_or_with_a_missing_part_is_an_error(
        string headers, int missingBytes, DynamoKvError expected)
    {
        using var server = new CannedResponseServer(Format(200, Lookalike, headers, missingBytes));

        var read = await Assert.ThrowsAsync<DynamoKvException>(() => GetAsync(server));
        var write = await PutAsync(server);

        Assert.Equal(expected, read.Error);
        Assert.Equal((WriteOutcome.Unknown, expected), (write.Outcome, write.Cause!.Error));
    }

    [Fact]
    public async Task A_malformed_expiry_is_not_taken_for_no_expiry()
    {
        using var server = new CannedResponseServer(Format(200, "v", Headers + "X-Dynamo-Expires-At: soon\r\n"));

        var error = await Assert.ThrowsAsync<DynamoKvException>(() => GetAsync(server));

        Assert.Equal(DynamoKvError.UnexpectedResponse, error.Error);
    }

    private Task<GetResult> GetAsync(CannedResponseServer server) =>
        new HttpNodeTransport(_http, Options).GetAsync(server.Address, RequestedKey, null, Token);

    private Task<WriteResponse> PutAsync(CannedResponseServer server) => new HttpNodeTransport(_http, Options)
        .WriteAsync(server.Address, KeyContext.Blind(RequestedKey), BinaryData.FromString("v"), null, Token);
}
