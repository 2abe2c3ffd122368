using System.Text.Json;
using DynamoKv.Client;
using DynamoKv.Client.Transport;
using DynamoKv.Engine.Listings;
using DynamoKv.Tests.Api;
using DynamoKv.Tests.Sessions;
using DynamoKv.Web.Sessions.Registry;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.TestHost;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.Client.Transport;

/// <summary>Tests the listing of two live keys that have a long run of expired keys between them.</summary>
public sealed class ShortKeyPageTests : IAsyncDisposable
{
    private readonly SessionTestHarness _harness = new();
    private readonly ExpiredKeysServer _server;

    public ShortKeyPageTests()
    {
        _server = new(PreparedDisks.CreateAroundExpired(2 * ListingBudget.Bounded.Keys).Attach(_harness.Main));
        _server.UseKestrel(0);
        _server.StartServer();
    }

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    private Uri Address => _server.ClientOptions.BaseAddress;

    public async ValueTask DisposeAsync()
    {
        await _server.DisposeAsync();
        _harness.Dispose();
    }

    [Slow]
    [Fact]
    public async Task Only_a_request_with_the_header_gets_a_short_page()
    {
        Assert.Equal("""["a","z"] Null""", await GetPageAsync(null));
        Assert.Equal("""["a","z"] Null""", await GetPageAsync("false"));
        Assert.Equal("""["a"] String""", await GetPageAsync("true"));
        Assert.Equal("400", await GetPageAsync("maybe"));
    }

    [Fact]
    public async Task The_client_asks_for_short_pages_and_continues_past_an_empty_one()
    {
        var patience = TimeSpan.FromMinutes(2);
        var options = new DynamoKvClientOptions
        {
            Nodes = { Address },
            ConnectTimeout = patience,
            AttemptTimeout = patience,
        };
        var transport = new HttpNodeTransport(_server.Client, options);
        using var client = new DynamoKvClient(options);

        var first = await transport.ListKeysAsync(Address, null, null, Token);
        var second = await transport.ListKeysAsync(Address, null, first.NextCursor, Token);
        var all = await client.ListKeysAsync(null, Token).ToListAsync(Token);

        Assert.Equal(["a"], first.Keys);
        Assert.Empty(second.Keys);
        Assert.NotNull(second.NextCursor);
        Assert.Equal(["a", "z"], all);
    }

    private async Task<string> GetPageAsync(string? header)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, "/api/v1/keys");
        NodeRequests.AddHeader(request, "X-Dynamo-Short-Pages", header, "header");
        using var response = await _server.Client.SendAsync(request, Token);
        var page = JsonElement.Parse(await response.Content.ReadAsStringAsync(Token));
        return response.IsSuccessStatusCode
            ? $"{page.GetProperty("keys").GetRawText()} {page.GetProperty("next_cursor").ValueKind}"
            : $"{(int)response.StatusCode}";
    }

    private sealed class ExpiredKeysServer(IRunRegistry runs) : ServerFixture
    {
        protected override void ConfigureWebHost(IWebHostBuilder builder)
        {
            base.ConfigureWebHost(builder);
            builder.ConfigureTestServices(services => services.AddSingleton(runs));
        }
    }
}
