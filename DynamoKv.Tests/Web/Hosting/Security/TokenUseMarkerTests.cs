using DynamoKv.Tests.Hosting.Startup;
using DynamoKv.Web.Hosting;
using DynamoKv.Web.Hosting.Configuration;
using DynamoKv.Web.Hosting.Security;

namespace DynamoKv.Tests.Hosting.Security;

/// <summary>Tests that a data folder that has been served with access tokens is not opened by a lost setting.</summary>
public sealed class TokenUseMarkerTests : IAsyncDisposable
{
    private const string Disk = "a/node-1";

    private readonly NodeServers _nodes = new();
    private readonly TokenFolder _secrets = new TokenFolder().Add(0, "token", "read");

    public async ValueTask DisposeAsync()
    {
        await _nodes.DisposeAsync();
        _secrets.Dispose();
    }

    [Fact]
    public async Task After_one_start_with_tokens_every_start_needs_tokens_or_the_insecure_option()
    {
        await StartAndStopAsync();
        await StartAndStopAsync(); // A start without tokens does not mark the folder.
        await StartAndStopAsync(_secrets.Option);
        await AssertRefusedAsync();

        await StartAndStopAsync("--insecure");
        await AssertRefusedAsync();

        await StartAndStopAsync(_secrets.Option);
        Array.ForEach(Directory.GetFiles(_secrets.Path), File.Delete);
        await AssertRefusedAsync(_secrets.Option);
    }

    [Fact]
    public void A_local_cluster_reports_the_marker_before_it_starts_a_node()
    {
        var folder = Directory.CreateDirectory(_nodes.Folder(Disk));
        File.WriteAllText(Path.Combine(folder.FullName, TokenUseMarker.FileName), "");

        var error = Assert.Throws<SettingException>(() => DynamoKvServer.ValidateStartup(
            ["--DynamoKv:Mode=node", "--DynamoKv:Node:Id=node-1", $"--DynamoKv:Storage:Folder={_nodes.Folder("a")}"]));

        Assert.Contains("has been served with access tokens", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_node_that_cannot_write_the_marker_warns_and_still_requires_tokens()
    {
        Directory.CreateDirectory(Path.Combine(_nodes.Folder(Disk), TokenUseMarker.FileName));

        await _nodes.StartAsync(0, Disk, _secrets.Option);

        await _nodes.WaitForWarningAsync("the node can start without tokens");
        Assert.Equal(401, (await _nodes.SendAsync(0, "GET", "status")).Status);
    }

    private async Task StartAndStopAsync(params string[] options)
    {
        await _nodes.StartAsync(0, Disk, options);
        await _nodes.StopAsync(0);
    }

    private async Task AssertRefusedAsync(params string[] options)
    {
        var error = await Assert.ThrowsAsync<SettingException>(() => _nodes.StartAsync(0, Disk, options));
        Assert.Contains(_nodes.Folder(Disk), error.Message, StringComparison.Ordinal);
        Assert.Matches("served with access tokens.*DynamoKv:Security:Tokens.*--insecure", error.Message);
    }
}
