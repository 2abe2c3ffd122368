// The values that the client benchmark stores.
using System.Security.Cryptography;
using System.Text.Json;
using DynamoKv.Client.Mergeable;

namespace DynamoKv.Benchmarks.ClientCost;

/// <summary>A document for the typed JSON methods.</summary>
internal sealed record SampleOrder(string Customer, int Revision, List<SampleOrderLine> Lines)
{
    public static SampleOrder Parse(ReadOnlySpan<byte> json) =>
        JsonSerializer.Deserialize<SampleOrder>(json, JsonSerializerOptions.Web)!;

    public static SampleOrder Revise(SampleOrder? order) => order! with { Revision = order.Revision + 1 };

    public byte[] Serialize() => JsonSerializer.SerializeToUtf8Bytes(this, JsonSerializerOptions.Web);
}

/// <summary>One element of the list in a <see cref="SampleOrder"/>.</summary>
internal sealed record SampleOrderLine(string Item, int Quantity, decimal Price);

/// <summary>One value of each kind, all of about the same stored size.</summary>
internal sealed class SampleValues
{
    public const int SmallBytes = 100;
    public const int LargeBytes = 100_000;

    // The stored size of each part.
    private const int LineBytes = 47;
    private const int ActorBytes = 31;
    private const int ElementBytes = 48;

    public SampleValues(int bytes)
    {
        Bytes = new BinaryData(RandomNumberGenerator.GetBytes(bytes), "application/octet-stream");
        var lines = Enumerable.Range(0, bytes / LineBytes).Select(line => new SampleOrderLine(Name(line), 3, 2.5m));
        Order = new SampleOrder("ann@example.org", Revision: 0, [.. lines]);
        Document = new BinaryData(Order.Serialize(), "application/json");
        Counter = Enumerable.Range(0, bytes / ActorBytes)
            .Aggregate(PnCounter.Empty, (counter, index) => counter.Add($"{index:D24}", 1)).ToJson();
        Elements = [.. Enumerable.Range(0, bytes / ElementBytes).Select(Name)];
        Set = Elements.Aggregate(ObservedRemoveSet.Empty, (set, element) => set.Add($"{0:D24}", element)).ToJson();
        BatchLength = bytes == SmallBytes ? 100 : 5;
    }

    public BinaryData Bytes { get; }

    public SampleOrder Order { get; }

    /// <summary><see cref="Order"/> as JSON.</summary>
    public BinaryData Document { get; }

    /// <summary>A counter whose size comes from the entries of past writers.</summary>
    public BinaryData Counter { get; }

    public IReadOnlyList<string> Elements { get; }

    /// <summary>A set of the <see cref="Elements"/>.</summary>
    public BinaryData Set { get; }

    /// <summary>The number of operations in a batch.</summary>
    public int BatchLength { get; }

    private static string Name(int index) => $"item-{index:D5}";
}
