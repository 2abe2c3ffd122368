using System.Net;
using System.Net.Http.Json;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Mvc.Testing;
using Xunit;

namespace CartService.Tests;

/// <summary>Tests the unchanged cart service. Start the simulator, and run 'dotnet test' in this folder.</summary>
public sealed class CartApiTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task An_item_is_added_although_the_response_to_its_write_is_lost()
    {
        await using var cluster = await TemporaryCluster.CreateAsync();
        await using var service = new CartServiceFactory(cluster);
        await using var otherService = new CartServiceFactory(cluster);
        await cluster.PostAsync("control", new { action = "lose_write_response" });

        using var response = await service.CreateClient().PutAsync("/carts/ann/milk", null, Cancellation);

        Assert.Equal(HttpStatusCode.NoContent, response.StatusCode);
        Assert.Equal(["milk"], await ReadCartAsync(otherService));
    }

    [Fact]
    public async Task A_cart_expires_after_30_days()
    {
        await using var cluster = await TemporaryCluster.CreateAsync();
        await using var service = new CartServiceFactory(cluster);
        using var response = await service.CreateClient().PutAsync("/carts/ann/milk", null, Cancellation);

        await cluster.PostAsync("control", new { action = "advance", seconds = 29 * 86_400 });
        Assert.Equal(["milk"], await ReadCartAsync(service));
        await cluster.PostAsync("control", new { action = "advance", seconds = 2 * 86_400 });
        Assert.Empty(await ReadCartAsync(service));
    }

    private static async Task<string[]> ReadCartAsync(CartServiceFactory service) =>
        (await service.CreateClient().GetFromJsonAsync<string[]>("/carts/ann", Cancellation))!;

    private sealed class CartServiceFactory(TemporaryCluster cluster) : WebApplicationFactory<Program>
    {
        protected override void ConfigureWebHost(IWebHostBuilder builder) =>
            builder.UseSetting("DynamoKv:Nodes:0", cluster.BaseUrl);
    }
}
