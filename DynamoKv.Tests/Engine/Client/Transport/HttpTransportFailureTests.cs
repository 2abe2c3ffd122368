using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using DynamoKv.Client;
using DynamoKv.Client.Transport;
using static DynamoKv.Tests.Client.Transport.CannedResponseServer;

namespace DynamoKv.Tests.Client.Transport;

/// <summary>Tests how the transport reports network failures and bad responses.</summary>
public sealed class HttpTransportFailureTests : IDisposable
{
    private const string Stored = """{"key":"k","context":"AQAA"}""";

    private readonly DynamoKvClientOptions _options = new() { ConnectTimeout = Timeout.InfiniteTimeSpan };
    private Func<SocketsHttpHandler, HttpMessageHandler> _wrapHandler = handler => handler;
    private HttpClient? _http;

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    private HttpNodeTransport Transport =>
        new(_http ??= new HttpClient(_wrapHandler(HttpHandlerFactory.Create(_options))), _options);

    public void Dispose() => _http?.Dispose();

    [Theory]
    [InlineData(200, """{"version":"v","new":1,"ranges":[{"end":4294967295,"replicas":["A"]}]}""", "v")]
    [InlineData(404, """{"status":404,"error":"e","detail":"e"}""", null)]
    [InlineData(200, "<html>Welcome</html>", null)]
    [InlineData(200, "", null)]
    [InlineData(200, "[]", null)]
    [InlineData(200, """{"ranges":[{"end":1,"replicas":["A"]}]}""", null)]
    [InlineData(200, """{"version":"v","ranges":[]}""", null)]
    [InlineData(200, """{"version":"v","ranges":[{"end":1,"replicas":[]}]}""", null)]
    [InlineData(200, """{"version":"v","ranges":[{"end":1,"replicas":[null]}]}""", null)]
    [InlineData(200, """{"version":"v","ranges":[{"end":-1,"replicas":["A"]}]}""", null)]
    public async Task Only_a_complete_routing_table_is_accepted(int status, string body, string? version)
    {
        using var server = new CannedResponseServer(Format(status, body));

        Assert.Equal(version, (await Transport.FetchTableAsync(server.Address, Token))?.Version);
    }

    [Theory]
    [InlineData(503, "X-Dynamo-Node: A\r\nX-Dynamo-Routing-Table: v\r\n", "A")]
    [InlineData(404, "", "no offer")]
    [InlineData(502, "", null)]
    public async Task A_response_is_reported_unless_it_is_a_server_error_without_an_offer(
        int status, string headers, string? expected)
    {
        using var server = new CannedResponseServer(Format(status, "", headers));
        var (transport, reported) = (Transport, (string?)null);
        transport.OnResponse = (_, offer) => reported = offer?.Node ?? "no offer";

        await FailsAsync(transport.GetAsync(server.Address, "k", null, Token));

        Assert.Equal(expected, reported);
    }

    [Theory]
    [InlineData(504, "", true)]
    [InlineData(503, """ "read_result":{"nodes_responded":1}, """, true)]
    [InlineData(503, """ "replication_result":{"silent_nodes":["B"]}, """, true)]
    [InlineData(503, "", false)]
    public async Task A_missed_quorum_differs_from_a_refusal(int status, string fields, bool isQuorumFailure)
    {
        var body = $$"""{ {{fields}} "status":{{status}},"error":"Failed.","detail":"Failed."}""";
        using var server = new CannedResponseServer(Format(status, body));

        var error = await FailsAsync(Transport.GetAsync(server.Address, "k", null, Token));

        Assert.Equal(isQuorumFailure, error.IsQuorumFailure);
    }

    [Theory]
    [InlineData(502, "<html><h1>Bad Gateway</h1></html>", DynamoKvError.UnexpectedResponse, true)]
    [InlineData(503, """{"applied":"no"}""", DynamoKvError.UnexpectedResponse, true)]
    [InlineData(200, "<html>Welcome</html>", DynamoKvError.UnexpectedResponse, true)]
    [InlineData(200, """{"ok":true}""", DynamoKvError.UnexpectedResponse, true)]
    [InlineData(200, """{"key":"other","context":"AQAA","siblings":[]}""", DynamoKvError.UnexpectedResponse, true)]
    [InlineData(404, """{"status":404,"error":"Not Found"}""", DynamoKvError.UnexpectedResponse, false)]
    [InlineData(307, "", DynamoKvError.UnexpectedResponse, false)]
    [InlineData(413, "<html>Too large</html>", DynamoKvError.InvalidRequest, false)]
    [InlineData(401, """{"status":401,"error":"e","detail":"e"}""", DynamoKvError.Unauthenticated, false)]
    [InlineData(403, """{"status":403,"error":"e","detail":"e"}""", DynamoKvError.Forbidden, false)]
    [InlineData(409, """{"status":409,"error":"e","detail":"e","context":"c"}""", DynamoKvError.TooManySiblings, false)]
    [InlineData(409, """{"status":409,"error":"e","detail":"e"}""", DynamoKvError.Unavailable, true)]
    [InlineData(503, """{"status":503,"error":"e","detail":"e"}""", DynamoKvError.Unavailable, true)]
    [InlineData(503, """{"status":503,"error":"e","detail":"e","applied":"no"}""", DynamoKvError.Unavailable, false)]
    [InlineData(504, """{"status":504,"error":"e","detail":"e"}""", DynamoKvError.Timeout, true)]
    public async Task A_bad_response_gives_a_typed_error(int status, string body, DynamoKvError cause, bool isUnknown)
    {
        using var server = new CannedResponseServer(Format(status, body, "Retry-After: 3\r\nLocation: /moved\r\n"));

        var read = await FailsAsync(Transport.GetAsync(server.Address, "k", null, Token));
        var write = isUnknown ? await IsUnknownAsync(Delete(server.Address)) : await FailsAsync(Delete(server.Address));

        Assert.All([read, write], error =>
        {
            Assert.Equal((cause, status, TimeSpan.FromSeconds(3)), (error.Error, error.Status, error.RetryAfter));
            Assert.Contains(server.Address.Authority, error.Message, StringComparison.Ordinal);
        });
        Assert.Equal(2, server.Requests.Count);
    }

    [Fact]
    public async Task An_error_message_has_no_markup_control_characters_or_long_body()
    {
        using var server = new CannedResponseServer(Format(502, "<b>Bad\u001b\r\nGateway</b>" + new string('x', 9000)));

        var message = (await IsUnknownAsync(Delete(server.Address))).Message;

        Assert.Contains("Bad Gateway", message, StringComparison.Ordinal);
        Assert.DoesNotContain(message, letter => char.IsControl(letter) || letter == '<');
        Assert.InRange(message.Length, 1, 700);
    }

    [Theory]
    [InlineData("")]
    [InlineData("HTTP/1.1 200 OK\r\nContent-Length: 99\r\n\r\n{\"key\":")]
    public async Task A_truncated_response_makes_a_write_unknown(string response)
    {
        using var server = new CannedResponseServer(response);

        Assert.Equal(DynamoKvError.ConnectionLost, (await IsUnknownAsync(Delete(server.Address))).Error);
        Assert.Contains("Content-Length: 2", Assert.Single(server.Requests), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(50)]
    public async Task A_truncated_batch_keeps_the_results_that_arrived(int missingBytes)
    {
        const string Lines = """
            {"op":"delete","key":"a","status":200,"context":"AQAA"}
            {"op":"delete","key":"b","status":503,"error":"e","applied":"no"}
            {"op":"delete","key":"c","status":503,"error":"e"}
            {"op":"delete","key":"d","sta
            """;
        using var server = new CannedResponseServer(Format(200, Lines, missingBytes: missingBytes));
        var deletes = "abcd".Select(key => new BatchOperation.Delete(KeyContext.Blind($"{key}")));

        var results = await Transport.BatchAsync(server.Address, [.. deletes, new BatchOperation.Get("e")], Token);

        Assert.Equal(
            [WriteOutcome.Applied, null, WriteOutcome.Unknown, WriteOutcome.Unknown, null],
            results.Select(result => result.Write?.Outcome));
        Assert.Equal(
            [null, DynamoKvError.Unavailable, null, null, DynamoKvError.ConnectionLost],
            results.Select(result => result.Error?.Error));
    }

    [Theory]
    [InlineData(200, """{"keys":["a"],"next_cursor":null,""")]
    [InlineData(503, """{"status":503,"error":"Incomplete.","detail":"Incomplete.",""")]
    public async Task A_listing_with_incomplete_coverage_fails(int status, string start)
    {
        using var server = new CannedResponseServer(
            Format(status, start + """ "coverage":{"answered":2,"needed":3,"missing":["C"]}}"""));

        var error = await FailsAsync(Transport.ListKeysAsync(server.Address, null, null, Token));

        Assert.Equal(DynamoKvError.Unavailable, error.Error);
        Assert.True(error.IsIncompleteListing);
        Assert.EndsWith("Missing members: C.", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_refused_connection_means_that_the_write_was_not_sent()
    {
        using var closed = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        closed.Bind(new IPEndPoint(IPAddress.Loopback, 0));

        var error = await FailsAsync(Delete(new Uri($"http://ann:secret@{closed.LocalEndPoint}")));

        Assert.Equal(DynamoKvError.Unreachable, error.Error);
        Assert.DoesNotContain("secret", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_connect_timeout_means_that_the_write_was_not_sent()
    {
        using var silent = new TcpListener(IPAddress.Loopback, 0); // It never answers the TLS handshake.
        silent.Start();
        _options.ConnectTimeout = TimeSpan.FromMilliseconds(20);

        var error = await FailsAsync(Delete(new Uri($"https://{silent.LocalEndpoint}")));

        Assert.Equal(DynamoKvError.Unreachable, error.Error);
    }

    [Fact]
    public async Task The_timeout_of_a_supplied_HttpClient_makes_a_write_unknown()
    {
        using var silent = new TcpListener(IPAddress.Loopback, 0);
        silent.Start();
        _http = new HttpClient { Timeout = TimeSpan.FromMilliseconds(20) };

        var error = await IsUnknownAsync(Delete(new Uri($"http://{silent.LocalEndpoint}")));

        Assert.Equal(DynamoKvError.Timeout, error.Error);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_retrying_handler_can_neither_repeat_a_write_nor_hide_it(bool isRetryRefused)
    {
        using var server = new CannedResponseServer(Format(200, Stored));
        _wrapHandler = handler => new SendTwiceHandler(isRetryRefused) { InnerHandler = handler };

        await IsUnknownAsync(Delete(server.Address));

        Assert.Single(server.Requests);
    }

    [Fact]
    public async Task A_write_sends_its_base_path_options_and_token_but_no_cookies()
    {
        using var server = new CannedResponseServer(Format(200, Stored, "Set-Cookie: a=b; Path=/\r\n"));
        _options.Token = "t0ken";
        var ttl = TimeSpan.FromSeconds(1.5);
        var options = new WriteOptions { WriteQuorum = 3, SloppyQuorum = false, TimeToLive = ttl };

        await Delete(server.Address);
        await Transport.WriteAsync(
            new Uri(server.Address, "/kv/"), KeyContext.Blind("k"), BinaryData.FromString("v"), options, Token);

        var head = server.Requests.Last();
        Assert.StartsWith("PUT /kv/api/v1/data/k?w=3&ttl_seconds=2&sloppy=false ", head, StringComparison.Ordinal);
        Assert.Contains("Authorization: Bearer t0ken\n", head, StringComparison.Ordinal);
        Assert.DoesNotContain("Cookie", head, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Text_that_HTTP_would_alter_is_rejected_before_sending()
    {
        using var server = new CannedResponseServer(Format(200, Stored));
        KeyContext[] contexts = [KeyContext.Blind("a\uD800"), KeyContext.Blind("\0"), KeyContext.FromToken("k", "a\n")];

        foreach (var context in contexts)
        {
            var error = await FailsAsync(Transport.WriteAsync(server.Address, context, null, null, Token));
            Assert.Equal(DynamoKvError.InvalidRequest, error.Error);
        }

        Assert.Empty(server.Requests);
    }

    [Theory]
    [InlineData(true, true)]
    [InlineData(true, false)]
    [InlineData(false, true)]
    public async Task A_private_CA_must_be_trusted_and_the_host_name_must_match(bool isTrusted, bool nameMatches)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        using var serverKey = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var (from, to) = (new DateTime(2020, 1, 1), new DateTime(2120, 1, 1));
        var rootRequest = new CertificateRequest("CN=Test CA", key, HashAlgorithmName.SHA256);
        rootRequest.CertificateExtensions.Add(X509BasicConstraintsExtension.CreateForCertificateAuthority());
        using var root = rootRequest.CreateSelfSigned(from, to);
        var names = new SubjectAlternativeNameBuilder();
        names.AddIpAddress(nameMatches ? IPAddress.Loopback : IPAddress.IPv6Loopback);
        var request = new CertificateRequest("CN=node", serverKey, HashAlgorithmName.SHA256);
        request.CertificateExtensions.Add(names.Build());
        using var issued = request.Create(root, from, to, [1]);
        using var certificate = issued.CopyWithPrivateKey(serverKey);
        using var server = new CannedResponseServer(Format(200, Stored), certificate);
        if (isTrusted)
        {
            _options.TrustedRoots.Add(root);
        }

        if (isTrusted && nameMatches)
        {
            Assert.Equal(WriteOutcome.Applied, (await Delete(server.Address)).Outcome);
        }
        else
        {
            Assert.Equal(DynamoKvError.Tls, (await FailsAsync(Delete(server.Address))).Error);
        }
    }

    private static Task<DynamoKvException> FailsAsync(Task call) => Assert.ThrowsAsync<DynamoKvException>(() => call);

    private static async Task<DynamoKvException> IsUnknownAsync(Task<WriteResponse> write)
    {
        var response = await write;
        Assert.Equal(WriteOutcome.Unknown, response.Outcome);
        return response.Cause!;
    }

    private Task<WriteResponse> Delete(Uri node) =>
        Transport.WriteAsync(node, KeyContext.Blind("k"), null, null, Token);

    private sealed class SendTwiceHandler(bool isRetryRefused) : DelegatingHandler
    {
        protected override async Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request, CancellationToken cancellationToken)
        {
            (await base.SendAsync(request, cancellationToken)).Dispose();
            return isRetryRefused
                ? throw new HttpRequestException(HttpRequestError.ConnectionError, "Connection refused")
                : await base.SendAsync(request, cancellationToken);
        }
    }
}
