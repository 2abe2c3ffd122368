using System.Net;
using System.Security.Claims;
using DynamoKv.Client;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.DataProtection;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.TestHost;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using SessionService;

namespace DynamoKv.Tests.Client.Examples;

/// <summary>Tests the logins of examples/sessions. Each request runs the steps that its path lists.</summary>
[Slow]
public sealed class LoginRecipeTests(ExampleServer server) : IClassFixture<ExampleServer>
{
    private readonly TaskCompletionSource _paused = new(), _resumed = new();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("in:bob", "bob")]
    [InlineData("in:ann", "ann")]
    [InlineData("out/in:bob", "bob")]
    [InlineData("in:eve/in:bob", "bob")]
    [InlineData("in:bob/out", "")]
    [InlineData("out", "")]
    public async Task A_login_or_logout_ends_the_previous_login_and_its_session(string steps, string user)
    {
        await using var app = await StartAsync();
        var ann = await SendAsync(app, "put:tea", await SendAsync(app, "in:ann"));
        Assert.Equal("ann,tea", await ReadAsync(app, ann));

        var next = await SendAsync(app, steps, ann);

        Assert.Equal($"{user},", await ReadAsync(app, next));
        await SendAsync(app, "put:jam", user == "" ? null : next);
        Assert.Equal(",", await ReadAsync(app, ann));
    }

    [Fact]
    public async Task A_copy_of_an_anonymous_cookie_cannot_read_what_the_login_request_stores()
    {
        await using var app = await StartAsync();
        var anonymous = await SendAsync(app, "put:tea");

        var bob = await SendAsync(app, "in:bob/put:jam", anonymous);

        Assert.Equal(("bob,jam", ",tea"), (await ReadAsync(app, bob), await ReadAsync(app, anonymous)));
    }

    [Fact]
    public async Task A_second_login_in_the_first_request_gets_its_own_session()
    {
        await using var app = await StartAsync();

        var bob = await SendAsync(app, "in:eve/put:tea/in:bob");

        Assert.Equal("bob,", await ReadAsync(app, bob));
    }

    [Fact]
    public async Task A_renewal_keeps_the_session()
    {
        await using var app = await StartAsync();
        var ann = await SendAsync(app, "put:tea", await SendAsync(app, "in:ann"));

        var renewed = await SendAsync(app, "renew", ann);

        Assert.NotEqual(ann, renewed);
        Assert.Equal("ann,tea", await ReadAsync(app, renewed));
    }

    [Theory]
    [InlineData("out")]
    [InlineData("in:bob")]
    public async Task A_slow_renewal_restores_neither_the_login_nor_its_cookie(string steps)
    {
        await using var app = await StartAsync();
        var ann = await SendAsync(app, "put:tea", await SendAsync(app, "in:ann"));
        var slow = SendAsync(app, "renew/pause", ann);
        await _paused.Task.WaitAsync(Cancellation);

        await SendAsync(app, steps, ann);
        _resumed.SetResult();

        Assert.Equal(ann, await slow);
        Assert.Equal(",", await ReadAsync(app, ann));
    }

    [Fact]
    public async Task Sessions_before_authentication_are_refused()
    {
        await using var app = await StartAsync(pipeline => pipeline.UseSession().UseAuthentication());

        var error = await Assert.ThrowsAsync<InvalidOperationException>(() => SendAsync(app, "put:tea"));

        Assert.Contains("UseAuthentication", error.Message, StringComparison.Ordinal);
    }

    private static async Task<string> ReadAsync(WebApplication app, string cookies)
    {
        using var client = app.GetTestClient();
        client.DefaultRequestHeaders.Add("Cookie", cookies);
        return await client.GetStringAsync("/read", Cancellation);
    }

    // Returns the cookies that a browser would hold after the response.
    private static async Task<string> SendAsync(WebApplication app, string steps, string? cookies = null)
    {
        using var client = app.GetTestClient();
        var (jar, site) = (new CookieContainer(), client.BaseAddress!);
        if (cookies is not null)
        {
            client.DefaultRequestHeaders.Add("Cookie", cookies);
            jar.SetCookies(site, cookies.Replace(';', ','));
        }

        using var response = await client.GetAsync($"/{steps}", Cancellation);
        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
        foreach (var cookie in response.Headers.TryGetValues("Set-Cookie", out var values) ? values : [])
        {
            jar.SetCookies(site, cookie);
        }

        return jar.GetCookieHeader(site);
    }

    private async Task<WebApplication> StartAsync(Action<IApplicationBuilder>? configure = null)
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.WebHost.UseTestServer();
        builder.Logging.ClearProviders();
        builder.Services.AddSingleton<IDynamoKvClient>(_ => server.Connect()).AddDynamoKvCache().AddSession();
        builder.Services.AddDataProtection().UseEphemeralDataProtectionProvider();
        builder.Services.AddLogins(options => options.Events.OnCheckSlidingExpiration = context =>
        {
            context.ShouldRenew = context.Request.Path.StartsWithSegments("/renew", StringComparison.Ordinal);
            return Task.CompletedTask;
        });
        var app = builder.Build();
        (configure ?? (pipeline => pipeline.UseAuthentication().UseSession()))(app);
        app.Run(RunStepsAsync);
        await app.StartAsync(Cancellation);
        return app;
    }

    private async Task RunStepsAsync(HttpContext http)
    {
        foreach (var step in http.Request.Path.Value!.Split('/'))
        {
            await http.Session.LoadAsync(http.RequestAborted);
            switch (step.Split(':'))
            {
                case ["in", var user]:
                    await http.SignInAsync(new(new ClaimsIdentity([new Claim(ClaimTypes.Name, user)], "Cookies")));
                    break;
                case ["out"]:
                    await http.SignOutAsync();
                    break;
                case ["put", var item]:
                    http.Session.SetString("item", item);
                    await http.Session.CommitAsync(http.RequestAborted);
                    break;
                case ["pause"]:
                    _paused.SetResult();
                    await _resumed.Task;
                    break;
                case ["read"]:
                    var text = $"{http.User.Identity?.Name},{http.Session.GetString("item")}";
                    await http.Response.WriteAsync(text, http.RequestAborted);
                    break;
            }
        }
    }
}
