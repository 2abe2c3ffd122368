using System.Text.Json;
using System.Text.Json.Serialization;
using DynamoKv.Client.Json;

namespace DynamoKv.Tests.Client.Json.Laws;

/// <summary>Checks that an update never stores a value from the wrong sibling or list element.</summary>
/// <remarks>
/// A <see cref="Stage"/> remembers its stored text but does not write it, so the function's result shows the true
/// origin of each value, while the client sees only "Other". The remaining properties have one value in many spellings.
/// </remarks>
internal sealed class OriginSample : UpdateSample
{
    private static readonly Stage Open = new("Open");
    private static readonly Stage Other = new(null);

    private static readonly string?[] KnownStages = ["\"Open\"", "\"\\u004fpen\"", "\"Other\"", null];
    private static readonly string?[] AllStages =
        [.. KnownStages, "\"Lost\"", "\"L\\u006fst\"", "\"Late\"", "\"Late\""];

    private static readonly Dictionary<string, string[]> Spellings = new()
    {
        ["status"] = ["1", "\"Shipped\"", "\"SHIPPED\""],
        ["weight"] = ["0.1", "0.10", "1e-1", "0.10000000000000001", "\"0.1\""],
        ["sent"] = ["\"2020-02-03T04:05:00Z\"", "\"2020-02-03T04:05Z\"", "\"2020-02-03T04:05:00.000Z\""],
        ["code"] = ["\"abcdef00-0000-0000-0000-000000000000\"", "\"ABCDEF00-0000-0000-0000-000000000000\""],
    };

    /// <summary>The changes of one document, and whether they leave the origin of every value certain.</summary>
    private static readonly (string Name, bool IsCertain, Func<Depot, Depot> Apply)[] Changes =
    [
        ("keep", true, depot => depot),
        ("reverse", true, depot => depot with { Parcels = [.. Enumerable.Reverse(depot.Parcels)] }),
        ("remove", true, depot => depot with { Parcels = depot.Parcels[1..] }),
        ("insert", true, depot => depot with { Parcels = [new(9, Other), .. depot.Parcels] }),
        ("edit", true, depot => depot with { Parcels = [Edit(depot.Parcels[0]), .. depot.Parcels[1..]] }),
        ("log", true, depot => depot with { Log = [Open, .. depot.Log, Open] }),
        ("edit all", false, depot => depot with { Parcels = [.. depot.Parcels.Select(Edit)] }),
        ("edit and move", false, depot => depot with { Parcels = [.. depot.Parcels[1..], Edit(depot.Parcels[0])] }),
        ("edit and remove", false, depot => depot with { Parcels = [.. depot.Parcels.Skip(1).Select(Edit)] }),
        ("edit and reverse", false, depot => depot with { Parcels = [.. depot.Parcels.Select(Edit).Reverse()] }),
        ("remove and add", false, depot => depot with { Parcels = [.. depot.Parcels[1..], new(9, Other)] }),
        ("trim the log", false, depot => depot with { Log = depot.Log[1..] }),
        ("repeat the log", false, depot => depot with { Log = [.. depot.Log, .. depot.Log] }),
    ];

    private static readonly (string Name, bool IsCertain, Func<IReadOnlyList<Depot>, Depot> Apply)[] Merges =
    [
        ("choose the first", true, all => all[0]),
        ("choose the last", true, all => all[^1]),
        ("copy", false, all => all[^1] with { }),
        ("mix", false, all => all[^1] with { Stage = all[0].Stage, Log = all[0].Log }),
        ("unite", false, all => all[0] with { Parcels = [.. all[^1].Parcels.UnionBy(all[0].Parcels, one => one.Id)] }),
        ("copy and edit", false, all => all[^1] with { Parcels = [.. all[^1].Parcels.Select(Edit)] }),
    ];

    public override string Name => nameof(OriginSample);

    public override (bool IsStored, string? Problem) Check(DeterministicRandom random, JsonSerializerOptions options)
    {
        var stages = random.NextBool(0.3) ? KnownStages : AllStages;
        var siblings = Enumerable.Range(0, random.NextBool(0.4) ? 2 : 1)
            .Select(_ => Generate(random, stages)).ToArray();
        var change = Pick(random, Changes);
        var (name, isCertain, apply) = siblings.Length > 1
            ? Pick(random, Merges)
            : (change.Name, change.IsCertain, all => change.Apply(all[0]));
        var codec = new JsonValueCodec<Depot>(options);
        Depot? result = null;
        BinaryData? stored = null;

        var error = Record.Exception(() => stored = codec.Update(
            [.. siblings.Select(BinaryData.FromString)], values => result = apply(values), false));

        var problem = error switch
        {
            null => GetStages(codec.Read(stored!)).SequenceEqual(GetStages(result!))
                ? null
                : "A value has the wrong origin",
            not JsonDataLossException => error.ToString(),
            _ when stages == KnownStages => "Spellings of one value were refused",
            _ => isCertain ? "Values whose origin is certain were refused" : null,
        };
        var input = $"'{name}' of {string.Join(" and ", siblings)} gave {stored?.ToString() ?? error?.Message}";
        return (error is null, problem is null ? null : $"{problem}: {input}");
    }

    private static Parcel Edit(Parcel parcel) => parcel with { Note = "edited" };

    private static IEnumerable<string> GetStages(Depot depot) =>
        depot.Parcels.Select(parcel => parcel.Stage).Concat(depot.Log).Append(depot.Stage)
            .Select(stage => stage.Stored ?? "Other");

    private static string Generate(DeterministicRandom random, string?[] stages)
    {
        var parcels = Enumerable.Range(random.NextInt32(2), 2 + random.NextInt32(2))
            .Select(id => $"{{\"id\":{id}{GenerateStage()}{GenerateSpellings()}}}");
        var log = Enumerable.Range(0, 1 + random.NextInt32(3)).Select(_ => Pick(random, stages) ?? "\"Open\"");
        return $"{{\"parcels\":[{string.Join(',', parcels)}],\"log\":[{string.Join(',', log)}]{GenerateStage()}}}";

        string GenerateStage() => Pick(random, stages) is { } stage ? $",\"stage\":{stage}" : "";

        string GenerateSpellings() =>
            string.Concat(Spellings.Select(one => $",\"{one.Key}\":{Pick(random, one.Value)}"));
    }

    private sealed record Depot(Parcel[] Parcels, Stage[] Log, Stage Stage);

    private sealed record Parcel(int Id, Stage Stage)
    {
        public string? Note { get; init; }

        [JsonConverter(typeof(JsonStringEnumConverter))]
        public SampleStatus? Status { get; init; }

        [JsonNumberHandling(JsonNumberHandling.AllowReadingFromString)]
        public double Weight { get; init; }

        public DateTime Sent { get; init; }

        public Guid Code { get; init; }
    }

    [JsonConverter(typeof(StageConverter))]
    private readonly record struct Stage(string? Stored);

    private sealed class StageConverter : JsonConverter<Stage>
    {
        public override Stage Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
            new(reader.GetString());

        public override void Write(Utf8JsonWriter writer, Stage value, JsonSerializerOptions options) =>
            writer.WriteStringValue(value == Open ? "Open" : "Other");
    }
}
