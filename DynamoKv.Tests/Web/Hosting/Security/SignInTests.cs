// Tests signing in to the web UI.
using System.Net.WebSockets;
using System.Text.RegularExpressions;
using DynamoKv.Tests.Api;
using DynamoKv.Web.Hosting.Security;
using DynamoKv.Web.Sessions.Access;
using DynamoKv.Web.Sessions.Links;

namespace DynamoKv.Tests.Hosting.Security;

public sealed class SignInTests(AuthenticatedServer server) : IClassFixture<AuthenticatedServer>
{
    private static readonly (string, string) AcceptHtml = ("Accept", "text/html");

    [Fact]
    public async Task Redirects_an_anonymous_user_to_the_sign_in_page()
    {
        var reply = await server.GetAsync("/", AcceptHtml);

        Assert.Equal((303, "/sign-in"), (reply.Status, reply.Headers["Location"]));
        Assert.Contains("<form method=\"post\" action=\"/sign-in\">", (await server.GetAsync("/sign-in", AcceptHtml)).Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Sign_in_redirects_to_the_originally_requested_page()
    {
        var redirect = await server.GetAsync("/lab/main?e=12&k=caf%C3%A9", AcceptHtml);
        Assert.Equal((303, "/sign-in?return=%2Flab%2Fmain%3Fe%3D12%26k%3Dcaf%25C3%25A9"), (redirect.Status, redirect.Headers["Location"]));
        Assert.Contains("value=\"/lab/main?e=12&amp;k=caf%C3%A9\"", (await server.GetAsync(redirect.Headers["Location"], AcceptHtml)).Text, StringComparison.Ordinal);

        Assert.Equal("/lab/main?e=12&k=caf%C3%A9", (await SignInWithReturnUrlAsync(AuthenticatedServer.FullAccessToken, "/lab/main?e=12&k=caf%C3%A9")).Headers["Location"]);
        Assert.Contains("value=\"/lab/main\"", (await SignInWithReturnUrlAsync("nobody", "/lab/main")).Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Sign_in_returns_to_the_longest_shared_link()
    {
        var key = Uri.EscapeDataString(new string('\u00e9', 512));
        var link = $"/lab/main?k={key}&file={new string('a', LinkLimits.MaxContentLength)}";

        var signIn = (await server.GetAsync(link, AcceptHtml)).Headers["Location"];
        var reply = await SignInWithReturnUrlAsync(AuthenticatedServer.FullAccessToken, link);

        Assert.Equal($"/sign-in?return={Uri.EscapeDataString(link)}", signIn);
        Assert.Equal(link, reply.Headers["Location"]);
    }

    [Fact]
    public async Task Omits_a_return_URL_that_would_exceed_the_request_line() => Assert.Equal(
        "/sign-in", (await server.GetAsync("/help?q=" + new string(',', 5_000), AcceptHtml)).Headers["Location"]);

    [Fact]
    public void The_nginx_example_accepts_the_longest_sign_in_URL()
    {
        var example = File.ReadAllText(Repository.GetPath("deploy/nginx.conf"));
        var kibibytes = Regex.Match(example, @"large_client_header_buffers \d+ (\d+)k;").Groups[1].Value;

        Assert.True(int.Parse(kibibytes, CultureInfo.InvariantCulture) * 1024 >= LinkLimits.MaxRequestLineLength);
    }

    [Fact]
    public async Task Each_port_of_a_host_has_its_own_cookie()
    {
        var names = new HashSet<string>();
        foreach (var host in new[] { ("Host", "localhost:8081"), ("Host", "localhost:8082") })
        {
            var reply = await server.PostSignInFormAsync(AuthenticatedServer.FullAccessToken, host);
            var cookie = reply.Headers["Set-Cookie"].Split(';')[0];

            Assert.True(names.Add(cookie.Split('=')[0]));
            Assert.Equal(200, (await server.GetAsync("/", AcceptHtml, host, ("Cookie", cookie))).Status);
        }
    }

    [Theory]
    [InlineData("//elsewhere.example/")]
    [InlineData("/\\elsewhere.example/")]
    [InlineData("https://elsewhere.example/")]
    [InlineData("~/lab")]
    [InlineData("lab/main")]
    [InlineData("/lab/caf\u00e9")]
    [InlineData("/lab\r\nSet-Cookie: a=b")]
    [InlineData("/sign-out")]
    public async Task Sign_in_ignores_external_and_invalid_return_URLs(string returnUrl) =>
        Assert.Equal("/", (await SignInWithReturnUrlAsync(AuthenticatedServer.FullAccessToken, returnUrl)).Headers["Location"]);

    [Fact]
    public async Task Sign_in_sets_an_HttpOnly_SameSite_cookie_that_does_not_contain_the_token()
    {
        var reply = await server.PostSignInFormAsync(AuthenticatedServer.FullAccessToken);

        Assert.Equal((303, "/"), (reply.Status, reply.Headers["Location"]));
        var cookie = reply.Headers["Set-Cookie"];
        Assert.Contains("httponly", cookie, StringComparison.OrdinalIgnoreCase);
        Assert.Contains("samesite=lax", cookie, StringComparison.OrdinalIgnoreCase);
        Assert.DoesNotContain(AuthenticatedServer.FullAccessToken, cookie, StringComparison.Ordinal);
        Assert.Equal(200, (await server.GetAsync("/", AcceptHtml, ("Cookie", cookie.Split(';')[0]))).Status);
    }

    [Fact]
    public async Task Read_scope_is_sufficient_to_sign_in() =>
        Assert.Equal(303, (await server.PostSignInFormAsync("reader")).Status);

    [Theory]
    [InlineData("nobody", 401)]
    [InlineData("", 401)]
    [InlineData("writer", 403)]
    public async Task Sign_in_fails_for_an_invalid_token_or_a_token_without_the_read_scope(string token, int expected)
    {
        var reply = await server.PostSignInFormAsync(token);

        Assert.Equal(expected, reply.Status);
        Assert.False(reply.Headers.ContainsKey("Set-Cookie"));
        Assert.Contains("role=\"alert\"", reply.Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Origin", "http://evil.example")]
    [InlineData("Sec-Fetch-Site", "cross-site")]
    public async Task Rejects_a_cross_site_sign_in_form(string header, string value) =>
        Assert.Equal(401, (await server.PostSignInFormAsync(AuthenticatedServer.FullAccessToken, (header, value))).Status);

    [Fact]
    public async Task The_page_and_the_log_explain_an_Origin_that_differs_from_the_Host()
    {
        var reply = await server.PostSignInFormAsync(AuthenticatedServer.FullAccessToken, ("Origin", "http://<proxy>"));

        Assert.Equal(401, reply.Status);
        Assert.Contains("http://&lt;proxy&gt;&#x27; does not match the Host", reply.Text, StringComparison.Ordinal);
        Assert.Contains(server.LogEntries, entry =>
            entry.Text.Contains("'http://<proxy>' does not match the Host", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Truncated_sign_in_form_returns_401()
    {
        using var broken = ServerFixture.CreateTextContent("--b\r\nContent-Disposition: form-data; na", "multipart/form-data");
        broken.Headers.ContentType = System.Net.Http.Headers.MediaTypeHeaderValue.Parse("multipart/form-data; boundary=b");

        Assert.Equal(401, (await server.SendAsync(HttpMethod.Post, "/sign-in", broken)).Status);
    }

    [Fact]
    public async Task Signing_out_invalidates_the_cookie()
    {
        var cookie = await server.SignInAsync();

        Assert.Equal(303, (await server.SendAsync(HttpMethod.Post, "/sign-out", null, ("Cookie", cookie))).Status);

        Assert.Equal(303, (await server.GetAsync("/", AcceptHtml, ("Cookie", cookie))).Status);
    }

    [Fact]
    public async Task Pages_name_the_session_that_owns_the_drafts_of_the_tab()
    {
        var (first, second) = (await server.SignInAsync(), await server.SignInAsync());
        var owner = await ReadOwnerAsync("/", first);

        Assert.NotEmpty(owner);
        Assert.NotEqual(owner, await ReadOwnerAsync("/", second));
        Assert.Equal(owner, await ReadOwnerAsync("/sign-in", first));
        await server.SendAsync(HttpMethod.Post, "/sign-out", null, ("Cookie", first));
        Assert.Empty(await ReadOwnerAsync("/sign-in", first));
        Assert.Contains("src=\"/js/drafts.js\"", (await server.GetAsync("/sign-in")).Text, StringComparison.Ordinal);

        async Task<string> ReadOwnerAsync(string path, string cookie)
        {
            var page = await server.GetAsync(path, AcceptHtml, ("Cookie", cookie));
            return Regex.Match(page.Text, "data-sign-in=\"(.*?)\"").Groups[1].Value;
        }
    }

    [Fact]
    public async Task Signing_out_closes_open_WebSockets()
    {
        var cookie = await server.SignInAsync();
        var client = server.Server.CreateWebSocketClient();
        client.ConfigureRequest = request => request.Headers.Cookie = cookie;
        using var socket = await client.ConnectAsync(new Uri("ws://localhost/ws"), TestContext.Current.CancellationToken);
        using var timeout = new CancellationTokenSource(Eventually.Timeout);
        // The in-memory server never closes a socket whose request is aborted while it is still being accepted.
        await socket.ReceiveAsync(new byte[4096], timeout.Token);

        await server.SendAsync(HttpMethod.Post, "/sign-out", null, ("Cookie", cookie));

        await Record.ExceptionAsync(async () =>
        {
            while ((await socket.ReceiveAsync(new byte[4096], timeout.Token)).MessageType != WebSocketMessageType.Close)
            {
                // Discard the messages that were sent before the sign-out.
            }
        });
        Assert.False(timeout.IsCancellationRequested, "The socket is still open.");
    }

    [Fact]
    public async Task Blazor_circuit_requires_a_signed_in_user_and_the_same_origin()
    {
        Assert.Equal(401, (await server.SendAsync(HttpMethod.Post, "/_blazor/negotiate?negotiateVersion=1")).Status);

        var cookie = await server.SignInAsync();
        Assert.Equal(200, (await server.SendAsync(HttpMethod.Post, "/_blazor/negotiate?negotiateVersion=1", null, ("Cookie", cookie))).Status);
        Assert.Equal(403, (await server.GetAsync("/_blazor", ("Cookie", cookie), ("Origin", "http://evil.example"), ("Upgrade", "websocket"))).Status);
    }

    [Theory]
    [InlineData(null, false)]
    [InlineData("writer", false)]
    [InlineData("reader", true)]
    public async Task WebSocket_requires_the_read_scope(string? token, bool isAllowed)
    {
        var client = server.Server.CreateWebSocketClient();
        client.ConfigureRequest = request => request.Headers.Authorization = token is null ? default : "Bearer " + token;

        var connecting = client.ConnectAsync(new Uri("ws://localhost/ws"), TestContext.Current.CancellationToken);

        if (isAllowed)
        {
            using var socket = await connecting;
            Assert.Equal(WebSocketState.Open, socket.State);
        }
        else
        {
            Assert.Contains(token is null ? "401" : "403", (await Assert.ThrowsAsync<InvalidOperationException>(() => connecting)).Message, StringComparison.Ordinal);
        }
    }

    [Slow]
    [Fact]
    public async Task Sign_in_is_not_required_when_no_tokens_are_configured()
    {
        using var open = new ServerFixture();

        Assert.Equal(200, (await open.GetAsync("/", AcceptHtml)).Status);
        Assert.Equal(303, (await open.GetAsync("/sign-in", AcceptHtml)).Status);
    }

    [Fact]
    public void Sessions_expire_and_the_oldest_session_is_evicted_at_the_limit()
    {
        var time = new ManualTimeProvider();
        var sessions = new SignInSessions(time);
        var token = new TokenGrant(new("t", AccessScope.Read) { Hash = [] });
        var first = sessions.CreateSession(token);

        Assert.Same(token, sessions.Find(first)?.Token);
        time.Advance(SignInSessions.SessionLifetime);
        Assert.Null(sessions.Find(first));

        var next = sessions.CreateSession(token);
        for (var more = 1; more < SignInSessions.MaxSessions; more++)
        {
            sessions.CreateSession(token);
        }

        Assert.Same(token, sessions.Find(next)?.Token);
        sessions.CreateSession(token);
        Assert.Null(sessions.Find(next));
    }

    private Task<BufferedResponse> SignInWithReturnUrlAsync(string token, string returnUrl) => server.SendAsync(
        HttpMethod.Post, "/sign-in", new FormUrlEncodedContent([KeyValuePair.Create("token", token), KeyValuePair.Create("return", returnUrl)]));
}
