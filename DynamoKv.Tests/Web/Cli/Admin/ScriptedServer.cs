using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;

namespace DynamoKv.Tests.Cli.Admin;

/// <summary>Starts a server that reports a version, and leaves every other request to the test.</summary>
internal static class ScriptedServer
{
    public static async Task<WebApplication> StartAsync(RequestDelegate respond, string? version = "0.13.0")
    {
        var builder = WebApplication.CreateSlimBuilder(["--urls=http://127.0.0.1:0"]);
        builder.Logging.ClearProviders();
        var server = builder.Build();
        server.Run(http =>
            http.Request.Path == "/api/v1/info" ? http.Response.WriteAsJsonAsync(new { version }) : respond(http));
        await server.StartAsync(TestContext.Current.CancellationToken);
        return server;
    }
}
