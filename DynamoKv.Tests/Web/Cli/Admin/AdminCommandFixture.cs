using System.Security.Cryptography;
using DynamoKv.Engine.Hosting;
using DynamoKv.Tests.Hosting;
using DynamoKv.Tests.Storage;
using DynamoKv.Web.Cli;
using DynamoKv.Web.Hosting;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using static DynamoKv.Tests.Hosting.NodeHostHelpers;

namespace DynamoKv.Tests.Cli.Admin;

/// <summary>Hosts a real node with one admin token and runs CLI commands against that node.</summary>
public sealed class AdminCommandFixture : IAsyncLifetime
{
    public const string AdminToken = "the-administrators-token-0123456789";

    private WebApplication _app = null!;

    internal TemporaryFolder Folder { get; } = new();

    public string Url => _app.Urls.First();

    internal INodeHost Host => _app.Services.GetRequiredService<INodeHost>();

    public IServiceProvider Services => _app.Services;

    public string DataFolder => Path.Combine(Folder.Path, "data");

    public async ValueTask InitializeAsync()
    {
        _app = DynamoKvServer.Build([.. CommandLine.ParseArguments(
        [
            "node", "--id=node-1", "--port=0", $"--data={DataFolder}", "--DynamoKv:Quorum:N=1", "--DynamoKv:Quorum:R=1", "--DynamoKv:Quorum:W=1",
            $"--DynamoKv:Security:Tokens:0:Sha256={Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes(AdminToken)))}",
            "--DynamoKv:Security:Tokens:0:Scopes=read,write,admin", "--DynamoKv:Security:Tokens:0:Name=operator",
        ]).Arguments]);
        await WithTimeout(_app.StartAsync());
        await WithTimeout(Host.PutAsync("cart", "milk"));
        await WithTimeout(Host.PutAsync("shelf", "books"));
    }

    public async ValueTask DisposeAsync()
    {
        await StopAsync();
        await _app.DisposeAsync();
        Folder.Dispose();
    }

    public Task StopAsync() => WithTimeout(_app.StopAsync());

    /// <summary>Runs a command against the node, with the token in the environment.</summary>
    public Task<(int Code, string Output, string Errors)> RunAsAdminAsync(params string[] arguments) =>
        RunAsync(AdminToken, [.. arguments, "--url", Url]);

    public static async Task<(int Code, string Output, string Errors)> RunAsync(string? token, params string[] arguments)
    {
        await using StringWriter output = new(), errors = new();
        var command = CommandLine.ParseArguments(arguments) with
        {
            Streams = StandardStreams.OfProcess with { IsTerminal = () => false },
        };
        var code = await WithTimeout(command.InvokeAsync(output, errors, name => name == "DYNAMOKV_TOKEN" ? token : null));
        return (code, output.ToString(), errors.ToString());
    }
}
