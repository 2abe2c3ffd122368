using System.Net;
using System.Text.Json;
using DynamoKv.Benchmarks.Processes;
using DynamoKv.Tests.Storage;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace DynamoKv.Tests.Browser.Live;

/// <summary>
/// A class fixture that runs three real node processes with fault injection disabled. Starts no nodes if no browser is
/// installed.
/// </summary>
public sealed class LiveClusterFixture : IAsyncLifetime
{
    private readonly TemporaryFolder _folder = new();
    private readonly HttpClient _http = new() { Timeout = TimeSpan.FromSeconds(15) };
    private RealCluster? _cluster;

    public IReadOnlyList<RealNode> Nodes => _cluster!.Nodes;

    public async ValueTask InitializeAsync() => _cluster = ChromiumLauncher.FindExecutable() is null ? null : await RealCluster.StartAsync(3, _folder.Path);

    public ValueTask DisposeAsync()
    {
        _cluster?.Dispose();
        _http.Dispose();
        _folder.Dispose();
        return ValueTask.CompletedTask;
    }

    /// <summary>
    /// Writes a value, retrying until enough nodes acknowledge it. On a busy machine, a healthy node may be suspected
    /// for a while.
    /// </summary>
    public async Task PutAsync(RealNode node, string key, string value, int writeQuorum = 3) => await Eventually.AssertAsync(
        async () =>
        {
            using var response = await _http.PutAsync(new Uri(node.ClientAddress, $"/api/v1/data/{key}?w={writeQuorum}"), JsonContent.Create(new { value }));
            return response.StatusCode == HttpStatusCode.OK;
        },
        $"{writeQuorum} nodes acknowledge a write to {node.Id}");

    /// <summary>Reads the value of a key from the given node with R = 1.</summary>
    public async Task<string?> GetValueAsync(RealNode node, string key)
    {
        var response = await _http.GetFromJsonAsync<JsonElement>(new Uri(node.ClientAddress, $"/api/v1/data/{key}?r=1"));
        return response.GetProperty("value").GetString();
    }

    internal static Task<MonitoredBrowserPage> OpenPageAsync(BrowserFixture fixture, RealNode node, string path, BrowserNewContextOptions? options = null) =>
        MonitoredBrowserPage.OpenAsync(fixture.Browser, GetBaseUrl(node), path, options, () => node.RecentOutput);

    /// <summary>Opens a node's cluster page and waits until the page receives events from all members.</summary>
    internal static async Task<MonitoredBrowserPage> OpenClusterPageAsync(BrowserFixture fixture, RealNode node)
    {
        var watched = await OpenPageAsync(fixture, node, "/cluster");
        await Expect(watched.Page.GetByText(DashboardText.AllTraced))
            .ToBeVisibleAsync(new LocatorAssertionsToBeVisibleOptions { Timeout = ChromiumLauncher.LongTimeoutMs });
        return watched;
    }

    /// <summary>Returns the node's base URL without a trailing slash.</summary>
    internal static string GetBaseUrl(RealNode node) => node.ClientAddress.ToString().TrimEnd('/');
}
