using System.Net;
using System.Net.Http.Json;
using System.Text.Json;
using DynamoKv.Benchmarks.Processes;
using DynamoKv.Tests.Processes;
using DynamoKv.Tests.Storage;
using DynamoKv.Web.Components.Texts;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace DynamoKv.Tests.Browser.Live;

/// <summary>
/// Three real node processes that take no faults, shared by the tests of a class; without a browser none is started.
/// </summary>
public sealed class LiveCluster : IAsyncLifetime
{
    private readonly TemporaryFolder _folder = new();
    private readonly HttpClient _http = new() { Timeout = TimeSpan.FromSeconds(15) };
    private RealCluster? _cluster;

    public IReadOnlyList<RealNode> Nodes => _cluster!.Nodes;

    public async ValueTask InitializeAsync() => _cluster = Chromium.Find() is null ? null : await RealCluster.StartAsync(3, _folder.Path);

    public ValueTask DisposeAsync()
    {
        _cluster?.Dispose();
        _http.Dispose();
        _folder.Dispose();
        return ValueTask.CompletedTask;
    }

    /// <summary>
    /// Writes a value that all who are up acknowledge in the end: a busy machine may suspect a healthy node.
    /// </summary>
    /// <returns>The name of the operation.</returns>
    public async Task PutAsync(RealNode node, string key, string value, int acknowledged = 3) => await Eventually.IsSoAsync(
        async () =>
        {
            using var answer = await _http.PutAsync(new Uri(node.Address, $"/api/v1/data/{key}?w={acknowledged}"), JsonContent.Create(new { value }));
            return answer.StatusCode == HttpStatusCode.OK;
        },
        $"{acknowledged} nodes acknowledge a write to {node.Id}");

    /// <summary>The value that a read with R=1 at a node brings.</summary>
    public async Task<string?> ValueAsync(RealNode node, string key)
    {
        var answer = await _http.GetFromJsonAsync<JsonElement>(new Uri(node.Address, $"/api/v1/data/{key}?r=1"));
        return answer.GetProperty("value").GetString();
    }

    /// <summary>Opens a page of a node.</summary>
    internal static Task<WatchedPage> OpenAsync(BrowserFixture fixture, RealNode node, string path, BrowserNewContextOptions? options = null) =>
        WatchedPage.OpenAsync(fixture.Browser, AddressOf(node), path, options);

    /// <summary>Opens the page of the cluster at a node, and waits until it hears what all members do.</summary>
    internal static async Task<WatchedPage> WatchAsync(BrowserFixture fixture, RealNode node)
    {
        var watched = await OpenAsync(fixture, node, "/cluster");
        await Expect(watched.Page.GetByText(ClusterPageText.OperationsLead))
            .ToBeVisibleAsync(new LocatorAssertionsToBeVisibleOptions { Timeout = (float)Eventually.Patience.TotalMilliseconds });
        return watched;
    }

    /// <summary>Where a node serves, without a slash at the end.</summary>
    internal static string AddressOf(RealNode node) => node.Address.ToString().TrimEnd('/');
}
