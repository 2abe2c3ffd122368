using System.Net;
using DynamoKv.Benchmarks.Processes;
using DynamoKv.Tests.Documents;
using DynamoKv.Tests.Storage;
using DynamoKv.Web.RealRuns.Processes;

namespace DynamoKv.Tests.Deployment;

/// <summary>Runs the manual's rsync command as root, into the folder of a node that runs as another user.</summary>
[Slow]
public sealed class TokenCopyRecipeTests : IDisposable
{
    private const string User = "65534";
    private const string Token = "the-second-token";

    // The program is copied, because the other user may have no access to the checkout.
    private const string Installation = $"""
        chmod 755 .; mkdir app data
        (cd "$(dirname "$0")"; cp -r *.dll DynamoKv.Web.*.json appsettings.json runtimes "$OLDPWD/app")
        rm -f app/*.staticwebassets.runtime.json # It refers to the checkout.
        (dynamokv secrets source)
        echo read > source/DynamoKv__Security__Tokens__1__Scopes
        printf {Token} | sha256sum | cut -c-64 > source/DynamoKv__Security__Tokens__1__Sha256
        cp -a source secrets; touch secrets/ignore.local
        chown -R {User}:{User} app data secrets
        echo '#!/bin/sh
        cd "$(dirname "$0")"; export HOME=$PWD/data DYNAMOKV_SECRETS=$PWD/secrets
        exec setpriv --reuid={User} --regid={User} --clear-groups dotnet app/DynamoKv.Web.dll "$@"' > start
        chmod +x start
        """;

    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task Revokes_a_token_and_lets_the_node_start_again()
    {
        Requires.LinuxRoot();
        Requires.Program("rsync");
        Requires.Program("setpriv");
        await RunAsync(Installation);
        var kept = await File.ReadAllTextAsync(GetPath("source/ignore.token"), TestContext.Current.CancellationToken);
        string[] arguments = [$"--data={GetPath("data")}", "--node-port=0"];
        using var node = new RealNode("node-1", FreePorts.FindConsecutive(1)[0], arguments);
        node.AssemblyPath = GetPath("start");
        await node.StartAsync();
        Assert.Equal(HttpStatusCode.OK, await GetStatusAsync(node, Token));

        await RunAsync("rm source/*Tokens__1__Sha256; DYNAMOKV_SECRETS=source; " + ReadLocalRecipe());

        await Eventually.AssertAsync(() => IsRefusedAsync(node, Token), "the token is revoked");
        Assert.True(File.Exists(GetPath("secrets/ignore.local")), "The command deleted a file that is not a token's.");
        await node.TerminateAsync();
        await node.StartAsync();
        Assert.Equal(HttpStatusCode.Unauthorized, await GetStatusAsync(node, Token));
        Assert.Equal(HttpStatusCode.OK, await GetStatusAsync(node, kept));
    }

    /// <summary>Returns the manual's command, with this test's user and a local destination.</summary>
    private static string ReadLocalRecipe()
    {
        const string Destination = "root@10.0.0.1:/etc/dynamokv/secrets/";
        var paragraphs = File.ReadAllText(Repository.GetPath("docs/operate/security.md")).Split("\n\n");
        var command = Assert.Single(paragraphs, text => text.StartsWith("    rsync ", StringComparison.Ordinal));
        Assert.EndsWith(Destination, command, StringComparison.Ordinal);
        return command.Replace(Destination, "secrets/", StringComparison.Ordinal)
            .Replace("dynamokv:dynamokv", $"{User}:{User}", StringComparison.Ordinal);
    }

    private static async Task<bool> IsRefusedAsync(RealNode node, string token)
    {
        try
        {
            return await GetStatusAsync(node, token) == HttpStatusCode.Unauthorized;
        }
        catch (HttpRequestException)
        {
            return false; // The node aborts a request that is in progress when its token is revoked.
        }
    }

    private static async Task<HttpStatusCode> GetStatusAsync(RealNode node, string token)
    {
        using var client = new HttpClient { DefaultRequestHeaders = { Authorization = new("Bearer", token) } };
        using var response = await client.GetAsync(
            new Uri(node.ClientAddress, "/api/v1/status"), TestContext.Current.CancellationToken);
        return response.StatusCode;
    }

    private async Task RunAsync(string script)
    {
        using var shell = new ShellProcess("set -e; " + script, _folder.Path);
        Assert.True(await shell.WaitForExitCodeAsync() == 0, shell.Output);
    }

    private string GetPath(string name) => Path.Combine(_folder.Path, name);
}
