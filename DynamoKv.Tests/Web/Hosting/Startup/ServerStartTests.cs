// Tests server startup, including invalid command lines and default behavior.
using DynamoKv.Tests.Api;
using DynamoKv.Web.Hosting;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Hosting.Internal;
using Microsoft.Extensions.Logging.Abstractions;

namespace DynamoKv.Tests.Hosting.Startup;

public sealed class ServerStartTests
{
    [Theory]
    [InlineData("node")]
    [InlineData("merge")]
    [InlineData("--DynamoKv:Mode=node")]
    [InlineData("--DynamoKv:Quorum:N=9")]
    [InlineData("--DynamoKv:Qourum:N=3")]
    [InlineData("--port=x")]
    [InlineData("--node-id=node-1")]
    [InlineData("--DynamKv:Quorum:N=3")]
    [InlineData("8081")]
    public async Task Invalid_command_line_exits_with_code_2(string argument) =>
        Assert.Equal(2, await DynamoKvServer.RunAsync([argument]));

    [Slow]
    [Fact]
    public async Task Server_exits_with_code_2_when_its_port_is_in_use()
    {
        using var server = new ServerFixture();
        server.UseKestrel(0);
        server.StartServer();
        var port = server.ClientOptions.BaseAddress.Port;

        using var folder = new Storage.TemporaryFolder();
        string[][] commandLines =
        [
            [$"--port={port}", $"--data={folder.Path}"], [$"--urls=http://127.0.0.1:{port}", $"--data={folder.Path}"],
            ["node", "--id=node-1", $"--port={port}", $"--data={folder.Path}"], ["node", "--id=node-1", "--port=0", $"--node-port={port}", $"--data={folder.Path}"],
            ["cluster", $"--port={port - 1}", $"--data={folder.Path}"],
        ];
        foreach (var commandLine in commandLines)
        {
            Assert.Equal((commandLine, 2), (commandLine, await DynamoKvServer.RunAsync(commandLine)));
        }

        Assert.Empty(Directory.EnumerateFileSystemEntries(folder.Path));
    }

    [Fact]
    public void Server_listens_on_localhost_by_default()
    {
        using var app = DynamoKvServer.Build(["--DynamoKv:Storage:Kind=memory"]) as IDisposable;

        Assert.Equal("http://localhost:8080", ((WebApplication)app!).Configuration["urls"]);
    }

    [Theory]
    [InlineData("--port=9123", "http://localhost:9123")]
    [SlowData("--urls=http://127.0.0.1:9124", "http://127.0.0.1:9124")]
    public void Server_uses_the_address_from_the_command_line(string argument, string expected)
    {
        using var app = DynamoKvServer.Build(["--DynamoKv:Storage:Kind=memory", argument]) as IDisposable;

        Assert.Equal(expected, ((WebApplication)app!).Configuration["urls"]);
    }

    [Fact]
    public async Task Every_response_includes_the_security_headers()
    {
        using var server = new ServerFixture();
        foreach (var path in new[] { "/", "/api/v1/ring", "/api/v1/none", "/app.css" })
        {
            var headers = (await server.GetAsync(path)).Headers;
            var isPage = !path.StartsWith("/api", StringComparison.Ordinal);
            Assert.Contains(isPage ? "script-src 'self';" : "default-src 'none';", headers["Content-Security-Policy"], StringComparison.Ordinal);
            Assert.Contains(
                isPage ? "frame-ancestors 'none'; object-src 'none'; base-uri 'self'" : "frame-ancestors 'none'; base-uri 'none'",
                headers["Content-Security-Policy"], StringComparison.Ordinal);
            Assert.Equal("nosniff", headers["X-Content-Type-Options"]);
            Assert.Equal("same-origin", headers["Referrer-Policy"]);
        }
    }

    [Slow]
    [Fact]
    public async Task Lab_URL_without_a_run_redirects_to_the_main_run()
    {
        using var server = new ServerFixture();
        using var browser = server.CreateClient(new() { AllowAutoRedirect = false });
        using var response = await browser.GetAsync(new Uri("/lab?v=flow", UriKind.Relative), TestContext.Current.CancellationToken);
        Assert.Equal("/lab/main?v=flow", response.Headers.Location?.OriginalString);
    }

    [Theory]
    [InlineData("/_blazor/negotiate")]
    [InlineData("/api/v1/data:batch")]
    public async Task Rejects_new_long_lived_requests_during_shutdown(string path)
    {
        var lifetime = new ApplicationLifetime(NullLogger<ApplicationLifetime>.Instance);
        await using var services = new ServiceCollection().AddLogging()
            .AddSingleton<IHostApplicationLifetime>(lifetime).AddSingleton(TimeProvider.System).BuildServiceProvider();
        var app = new ApplicationBuilder(services).UseShutdownGuard();
        app.Run(context => context.Response.WriteAsync("begun"));
        var pipeline = app.Build();
        async Task<int> GetStatusCodeAsync()
        {
            var context = new DefaultHttpContext { RequestServices = services };
            context.Request.Path = path;
            await pipeline(context);
            return context.Response.StatusCode;
        }

        Assert.Equal(200, await GetStatusCodeAsync());
        lifetime.StopApplication();
        Assert.Equal(503, await GetStatusCodeAsync());
    }

    [Slow]
    [Fact]
    public void Server_loads_the_appsettings_file_from_the_repository_root()
    {
        using var server = new ServerFixture();

        Assert.Equal("simulation", server.Services.GetRequiredService<IConfiguration>()["DynamoKv:Mode"]);
    }
}
