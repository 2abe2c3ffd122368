using System.IO.Pipelines;
using System.Net.WebSockets;
using System.Text.Json.Nodes;
using DynamoKv.Tests.Api;
using DynamoKv.Web.Hosting;
using DynamoKv.Web.Hosting.Certificates;
using DynamoKv.Web.Hosting.Security;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using static DynamoKv.Tests.Hosting.NodeHostHelpers;

namespace DynamoKv.Tests.Hosting.Security;

/// <summary>Tests that a change to a token reaches the sessions, WebSockets and streams that already use it.</summary>
public sealed class RevocationTests(RevocationTests.ReloadingServer server)
    : IClassFixture<RevocationTests.ReloadingServer>
{
    private const string Operator = "operator";

    private readonly string _token = server.RenewToken();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task The_poller_revokes_a_token_on_every_route_within_one_interval()
    {
        var time = new ManualTimeProvider();
        using var poller = new SecretsPoller(
            server.Services.GetRequiredService<AccessTokenReloader>(),
            server.Services.GetRequiredService<CertificateRenewalService>(), time);
        server.Folder.Write(1, "Scopes", "read");
        await poller.StartAsync(Cancellation);
        await WaitForStatusAsync(HttpMethod.Delete, "/api/v1/data/a", _token, 403);

        server.Folder.Remove(1);
        time.Advance(SecretsPoller.Interval);

        await WaitForStatusAsync(HttpMethod.Get, "/api/v1/data/a", _token, 401);
        Assert.Equal(401, await GetStatusAsync(HttpMethod.Get, "/api/v1/status", _token));
        Assert.Equal(401, await GetStatusAsync(HttpMethod.Get, "/buckets/b/keys/a", _token));
        Assert.Equal(200, await GetStatusAsync(HttpMethod.Get, "/api/v1/status", Operator));
        await poller.StopAsync(Cancellation);
    }

    [Theory]
    [InlineData(null)]
    [InlineData("write")]
    public async Task A_sign_in_session_ends_with_the_read_scope(string? remainingScopes)
    {
        var cookie = await SignInAsync();
        server.SetScopes("read");
        Assert.Equal(200, (await server.GetAsync("/scalar/", cookie)).Status);

        server.SetScopes(remainingScopes);
        server.Folder.Add(1, _token, "read");
        server.Reload();

        Assert.Equal(401, (await server.GetAsync("/scalar/", cookie)).Status);
    }

    [Theory]
    [InlineData(false, null)]
    [InlineData(false, "write")]
    [InlineData(true, null)]
    public async Task A_WebSocket_closes_with_the_read_scope(bool usesCookie, string? remainingScopes)
    {
        var (name, value) = usesCookie ? await SignInAsync() : ("Authorization", $"Bearer {_token}");
        var client = server.Server.CreateWebSocketClient();
        var aborted = new TaskCompletionSource();
        client.ConfigureRequest = request =>
        {
            request.Headers[name] = value;
            request.HttpContext.RequestAborted.Register(aborted.SetResult);
        };
        using var socket = await client.ConnectAsync(new Uri("ws://localhost/ws"), Cancellation);
        Assert.Equal(WebSocketMessageType.Text, (await socket.ReceiveAsync(new byte[16], Cancellation)).MessageType);
        server.SetScopes("read");
        Assert.False(aborted.Task.IsCompleted);

        server.SetScopes(remainingScopes);

        await WithTimeout(aborted.Task);
    }

    [Fact]
    public async Task A_batch_follows_the_scopes_line_by_line_and_ends_when_the_token_is_revoked()
    {
        var (run, body) = (server.CreateIsolatedRun(), new Pipe());
        await WriteLineAsync(body, """{"op":"put","key":"a","value":"1"}""");
        using var responses = new StreamReader((await WithTimeout(PostAsync($"{run}/data:batch", body))).Response.Body);
        Assert.Equal(200, await ReadStatusAsync());

        server.SetScopes("read");
        await WriteLineAsync(body, """{"op":"put","key":"b","value":"2"}""");
        await WriteLineAsync(body, """{"op":"get","key":"a"}""");
        Assert.Equal((403, 200), (await ReadStatusAsync(), await ReadStatusAsync()));

        server.SetScopes(null);
        await WriteLineAsync(body, """{"op":"get","key":"a"}""");
        Assert.Equal((401, null), (await ReadStatusAsync(), await ReadStatusAsync()));
        Assert.Equal(404, await GetStatusAsync(HttpMethod.Get, $"{run}/data/b", Operator));

        async Task<int?> ReadStatusAsync() => await WithTimeout(responses.ReadLineAsync(Cancellation).AsTask()) is { } line
            ? (int)JsonNode.Parse(line)!["status"]!
            : null;
    }

    [Theory]
    [InlineData(null, 401)]
    [InlineData("read", 403)]
    public async Task An_import_stops_with_the_write_scope(string? remainingScopes, int status)
    {
        var (run, body) = (server.CreateIsolatedRun(), new Pipe());
        await WriteLineAsync(body, """{"key":"before","value":"1"}""");
        var import = PostAsync($"{run}/import", body);
        await WaitForStatusAsync(HttpMethod.Get, $"{run}/data/before", Operator, 200);

        server.SetScopes(remainingScopes);
        await WriteLineAsync(body, """{"key":"after","value":"2"}""");

        using var response = new StreamReader((await WithTimeout(import)).Response.Body);
        var lines = (await response.ReadToEndAsync(Cancellation)).Trim().Split('\n').Select(line => JsonNode.Parse(line)!).ToList();
        Assert.Equal((2, status), ((int)lines[0]["line"]!, (int)lines[0]["status"]!));
        Assert.Equal((1, 1), ((int)lines[1]["imported"]!, (int)lines[1]["failed"]!));
        Assert.Equal(404, await GetStatusAsync(HttpMethod.Get, $"{run}/data/after", Operator));
    }

    private static async Task WriteLineAsync(Pipe body, string line) =>
        await body.Writer.WriteAsync(Encoding.UTF8.GetBytes(line + "\n"), Cancellation);

    private Task<HttpContext> PostAsync(string path, Pipe body) => server.Server.SendAsync(
        context =>
        {
            var request = context.Request;
            (request.Method, request.Path, request.ContentType) = ("POST", path, "application/x-ndjson");
            request.Headers.Authorization = $"Bearer {_token}";
            request.Body = body.Reader.AsStream();
        },
        Cancellation);

    private async Task<(string, string)> SignInAsync()
    {
        using var form = new FormUrlEncodedContent([KeyValuePair.Create("token", _token)]);
        return ("Cookie", (await server.SendAsync(HttpMethod.Post, "/sign-in", form)).Headers["Set-Cookie"].Split(';')[0]);
    }

    private async Task<int> GetStatusAsync(HttpMethod method, string path, string token) =>
        (await server.SendAsync(method, path, null, ("Authorization", $"Bearer {token}"))).Status;

    private Task WaitForStatusAsync(HttpMethod method, string path, string token, int status) => Eventually.AssertAsync(
        async () => await GetStatusAsync(method, path, token) == status, $"{method} {path} returns {status}");

    /// <summary>A server with the operator's token at index 0, and the token under test at index 1.</summary>
    public sealed class ReloadingServer : ServerFixture
    {
        private int _tokenCount;

        internal TokenFolder Folder { get; } = new TokenFolder().Add(0, Operator, "read");

        public string RenewToken()
        {
            var token = $"token-{++_tokenCount}";
            Folder.Add(1, token, "read,write");
            Reload();
            return token;
        }

        /// <param name="scopes">The scopes that remain, or null to revoke the token.</param>
        public void SetScopes(string? scopes)
        {
            if (scopes is null)
            {
                Folder.Remove(1);
            }
            else
            {
                Folder.Write(1, "Scopes", scopes);
            }

            Reload();
        }

        public void Reload() => Services.GetRequiredService<AccessTokenReloader>().Reload();

        public override async ValueTask DisposeAsync()
        {
            await base.DisposeAsync();
            Folder.Dispose();
        }

        protected override void ConfigureWebHost(IWebHostBuilder builder)
        {
            base.ConfigureWebHost(builder);
            builder.UseSetting("DYNAMOKV_SECRETS", Folder.Path);
        }
    }
}
