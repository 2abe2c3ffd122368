using System.Net.Http.Json;
using System.Text.Json;

namespace CartService.Tests;

/// <summary>A test cluster on a running simulator. Disposal closes it.</summary>
public sealed class TemporaryCluster(string baseUrl, string runUrl) : IAsyncDisposable
{
    private static readonly HttpClient Simulator = new()
    {
        BaseAddress = new Uri(Environment.GetEnvironmentVariable("DYNAMOKV_SIMULATOR") ?? "http://localhost:8080"),
    };

    public string BaseUrl => baseUrl;

    public static async Task<TemporaryCluster> CreateAsync()
    {
        using var response = await Simulator.PostAsync("api/v1/runs?preset=test", null);
        var run = await response.EnsureSuccessStatusCode().Content.ReadFromJsonAsync<JsonElement>();
        return new TemporaryCluster(run.GetProperty("base_url").GetString()!, run.GetProperty("url").GetString()!);
    }

    public async Task PostAsync(string route, object body)
    {
        using var response = await Simulator.PostAsJsonAsync($"{baseUrl}/api/v1/{route}", body);
        response.EnsureSuccessStatusCode();
    }

    public async ValueTask DisposeAsync()
    {
        using var response = await Simulator.DeleteAsync(runUrl);
        response.EnsureSuccessStatusCode();
    }
}
