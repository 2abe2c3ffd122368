using System.Text.Json;
using DynamoKv.Client;

namespace DynamoKv.Benchmarks.ClientCost;

/// <summary>Implements "client json", which compares the JSON methods with unchecked calls to the serializer.</summary>
internal static class JsonCheckCost
{
    private const int Rounds = 9;
    private const double Target = 1.2;

    private static readonly TimeSpan RoundDuration = TimeSpan.FromSeconds(2);

    private static readonly Order Sample = new(
        "ann@example.org", Revision: 0,
        [.. Enumerable.Range(1, 20).Select(number => new Line($"item-{number}", number, 2.5m))]);

    public static async Task CompareAsync(Uri node)
    {
        Console.WriteLine($"{BenchmarkReport.DescribeMachine()}; a document of {Serialize(Sample).Length} bytes, "
            + $"{CpuComparison.Concurrency} requests in flight, medians of {Rounds} alternating rounds");
        Console.WriteLine();
        Console.WriteLine("| CPU time per call | Checked | Unchecked | Ratio | Range | Target |");
        Console.WriteLine("|---|---|---|---|---|---|");

        using var client = new DynamoKvClient(node);
        var put = new CpuComparison(
            worker => RequireAppliedAsync(client.PutJsonAsync(KeyContext.Blind(GetKey(worker)), Sample)),
            worker => RequireAppliedAsync(client.PutAsync(KeyContext.Blind(GetKey(worker)), Serialize(Sample))));
        await put.PrintRowAsync("put", Rounds, RoundDuration, Target);

        var update = new CpuComparison(
            worker => RequireAppliedAsync(client.UpdateAsync<Order>(GetKey(worker), Revise, siblings => siblings[0])),
            worker => RequireAppliedAsync(client.UpdateAsync(
                GetKey(worker),
                stored => Serialize(Revise(stored!.ToObjectFromJson<Order>(JsonSerializerOptions.Web))),
                siblings => siblings[0])));
        await update.PrintRowAsync("update", Rounds, RoundDuration, Target);
    }

    private static string GetKey(int worker) => $"order-{worker}";

    private static Order Revise(Order? order) => order! with { Revision = order.Revision + 1 };

    private static BinaryData Serialize(Order order) =>
        new(JsonSerializer.SerializeToUtf8Bytes(order, JsonSerializerOptions.Web), "application/json");

    private static async Task RequireAppliedAsync(Task<WriteResponse> write)
    {
        if (await write is { Outcome: not WriteOutcome.Applied } response)
        {
            throw new InvalidOperationException($"A write was not applied: {response}");
        }
    }

    private sealed record Order(string Customer, int Revision, List<Line> Lines);

    private sealed record Line(string Item, int Quantity, decimal Price);
}
