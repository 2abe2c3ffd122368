using DynamoKv.Tests.Documents;
using DynamoKv.Tests.Storage;

namespace DynamoKv.Tests.Hosting.Startup;

/// <summary>Tests on which interfaces a node process listens. Each process has its own network namespace.</summary>
public sealed class ListenSocketTests : IDisposable
{
    private const string Listening = "Now listening on";

    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("", "--listen http://127.0.0.1:", "a valid host and port")]
    [InlineData("", "--listen http://loopback:8081", "on all interfaces")]
    [InlineData("", "--listen http://unix:$PWD/node.sock", "Unix socket")]
    [InlineData("PORT=8081 Kestrel__Endpoints__Http__Url=http://0.0.0.0:8082", "", "authentication is required")]
    public Task A_node_without_secrets_refuses_an_address_beyond_loopback(
        string variables, string options, string reason) => AssertRefusedAsync(variables, options, reason);

    [Theory]
    [InlineData("0.0.0.0")]
    [InlineData("any-name")]
    public async Task A_node_refuses_a_socket_that_its_settings_do_not_show(string host)
    {
        // The empty file hides the variable from the settings, but the framework has already read the variable.
        await File.WriteAllTextAsync(Path.Combine(_folder.Path, "urls"), "", TestContext.Current.CancellationToken);

        await AssertRefusedAsync(
            $"ASPNETCORE_URLS=http://{host}:8082 DYNAMOKV_SECRETS=.",
            "--Kestrel:Endpoints:Http:Url=http://127.0.0.1:8081 --preferHostingUrls=true",
            "refuses to listen on");
    }

    [Fact]
    public async Task A_node_with_secrets_listens_on_all_interfaces()
    {
        using var node = await StartAsync(
            "DynamoKv__Security__ClusterSecret=a-secret-of-some-length DynamoKv__Security__Tokens__0__Scopes=read "
            + $"DynamoKv__Security__Tokens__0__Sha256={new string('a', 64)}",
            "--listen http://+:8081 --allow-plaintext --no-join");

        Assert.Matches($@"{Listening}: http://(\[::\]|0\.0\.0\.0):8081", node.Output);
    }

    private async Task AssertRefusedAsync(string variables, string options, string reason)
    {
        using var node = await StartAsync(variables, options);

        Assert.DoesNotContain(Listening, node.Output, StringComparison.Ordinal);
        Assert.Equal(2, await node.WaitForExitCodeAsync());
        Assert.Contains(reason, node.Output, StringComparison.Ordinal);
    }

    // Returns when the node listens or has exited.
    private async Task<ShellProcess> StartAsync(string variables, string options)
    {
        await Requires.NetworkNamespacesAsync();
        var node = new ShellProcess(
            "exec unshare --user --map-root-user --net sh -c 'ip link set lo up && exec \"$@\"' sh "
            + $"env {variables} dotnet \"$0\" node --id node-1 --DynamoKv:Storage:Kind=memory {options}",
            _folder.Path);
        try
        {
            await Eventually.AssertAsync(
                () => Task.FromResult(node.HasExited || node.Output.Contains(Listening, StringComparison.Ordinal)),
                "the node listens or exits");
            return node;
        }
        catch
        {
            node.Dispose();
            throw;
        }
    }
}
