using System.Net.Http.Json;
using System.Text.Json.Serialization;

namespace ClientCheck;

/// <summary>Uses the manual's cart service over HTTP, with concurrent requests and a killed node.</summary>
internal static partial class CartServiceCheck
{
    public static async Task RunAsync(string program, LocalCluster cluster, CancellationToken cancellationToken)
    {
        using var service = await ExampleService.StartAsync(program, cluster, [], cancellationToken);
        using var http = new HttpClient(new SocketsHttpHandler { UseProxy = false }) { BaseAddress = service.Address };
        string[] items = [.. Enumerable.Range(100, 200).Select(number => $"item-{number}")];

        await Task.WhenAll(items.Select(item => SendAsync(HttpMethod.Put, $"/{item}")));
        cluster.Nodes[0].Kill();
        await Task.WhenAll(items[50..].Select(item => SendAsync(HttpMethod.Delete, $"/{item}")));
        await ExpectAsync(items[..50]);
        await SendAsync(HttpMethod.Delete, "");
        await SendAsync(HttpMethod.Put, "/milk");
        await ExpectAsync(["milk"]);
        Console.WriteLine("The cart service passed.");

        Task SendAsync(HttpMethod method, string path) => Poll.UntilNoProblemAsync(async () =>
        {
            using var response = await http.SendAsync(new(method, $"/carts/ann{path}"), cancellationToken);
            return response.IsSuccessStatusCode ? null : $"{method} {path} returned {response.StatusCode}.";
        }, cancellationToken);

        Task ExpectAsync(string[] expected) => Poll.UntilNoProblemAsync(async () =>
        {
            using var response = await http.GetAsync("/carts/ann", cancellationToken);
            var actual = response.IsSuccessStatusCode
                ? await response.Content.ReadFromJsonAsync(CartContracts.Default.StringArray, cancellationToken)
                : null;
            return actual is not null && expected.SequenceEqual(actual)
                ? null
                : $"The cart does not contain exactly the {expected.Length} expected items.";
        }, cancellationToken);
    }

    [JsonSerializable(typeof(string[]))]
    private sealed partial class CartContracts : JsonSerializerContext;
}
