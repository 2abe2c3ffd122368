// The types whose updates the property test checks. Each stands for one way in which applications model data.
using System.Text.Json;
using System.Text.Json.Serialization;

namespace DynamoKv.Tests.Client.Json.Laws;

/// <summary>Gives every sample a property that a function can change without touching the others.</summary>
internal class Titled
{
    public string? Title { get; set; }
}

internal enum SampleStatus
{
    New,
    Shipped,
}

internal sealed class PlainSample : Titled
{
    public int Count { get; set; }

    public double Ratio { get; set; }

    public SampleStatus Status { get; set; }
}

internal sealed class StockSample : Titled
{
    public Dictionary<string, int> Stock { get; } = [];
}

internal sealed class BalanceSample : Titled
{
    public int Balance { get; private set; }

    public SampleStatus Status { get; private set; }

    public void Deposit(int amount) => Balance += amount;
}

/// <summary>Version 1 stored cents, and version 2 stores euros.</summary>
internal sealed class PriceSample : Titled, IJsonOnDeserialized
{
    public int Version { get; set; } = 2;

    public decimal Price { get; set; }

    public double Weight { get; set; }

    public void OnDeserialized() => (Price, Version) = (Version == 1 ? Price / 100 : Price, 2);
}

/// <summary>Migrates the elements of a list, and marks that in a property with a converter.</summary>
internal sealed class ScaledSample : Titled, IJsonOnDeserialized
{
    [JsonConverter(typeof(JsonStringEnumConverter))]
    public SampleStatus Stage { get; set; } = SampleStatus.Shipped;

    public List<int>? Sizes { get; set; }

    public void OnDeserialized()
    {
        Sizes = Stage == SampleStatus.New ? Sizes?.ConvertAll(size => size * 10) : Sizes;
        Stage = SampleStatus.Shipped;
    }
}

internal sealed class RenamedSample : Titled
{
    public string? Email { get; set; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWriting)]
    public string? Mail { get => Email; set => Email = value; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWriting)]
    public string? Password { get; set; }
}

internal sealed class ExtendedSample : Titled, IJsonOnDeserialized
{
    public int Count { get; set; }

    [JsonExtensionData]
    public Dictionary<string, JsonElement>? Others { get; set; }

    public void OnDeserialized() => Count = Others?.Remove("qty", out var old) == true ? old.GetInt32() : Count;
}

internal sealed class GuardedSample : Titled
{
    public GuardedSample(int level) => Level = level >= 0 ? level : throw new InvalidOperationException("Negative.");

    public int Level { get; set; }
}

internal sealed class ReadingsSample : Titled
{
    public List<double?>? Values { get; set; }
}

internal sealed class OrderSample : Titled
{
    public List<PriceSample>? Lines { get; set; }

    public List<RenamedSample>? Buyers { get; set; }
}

[JsonDerivedType(typeof(DerivedSample), "derived")]
internal abstract class BaseSample : Titled;

internal sealed class DerivedSample : BaseSample, IJsonOnDeserialized
{
    public int Age { get; set; }

    public bool IsInMonths { get; set; }

    public void OnDeserialized() => (Age, IsInMonths) = (IsInMonths ? Age : Age * 12, true);
}

/// <summary>Has a migration, and a property whose type can never be deserialized.</summary>
internal sealed class SealedSample : Titled, IJsonOnDeserialized
{
    public UnreadableSample Seal { get; } = UnreadableSample.Initial;

    public int Version { get; set; } = 2;

    public int Size { get; set; }

    public void OnDeserialized() => (Size, Version) = (Version == 1 ? Size * 2 : Size, 2);
}

internal sealed class UnreadableSample
{
    private UnreadableSample(int value) => Value = value;

    public static UnreadableSample Initial { get; } = new(1);

    public int Value { get; }
}
