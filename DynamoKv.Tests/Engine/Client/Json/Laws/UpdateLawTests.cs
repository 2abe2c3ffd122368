using System.Text.Json;
using System.Text.Json.Serialization;
using DynamoKv.Client;

namespace DynamoKv.Tests.Client.Json.Laws;

/// <summary>Checks the laws of an update on generated documents. DYNAMOKV_UPDATES sets the number of inputs.</summary>
/// <remarks>
/// An update either throws, or reads back as its function's result. A stored value is unchanged unless the function
/// replaced it or the type migrated it. An update that the plain serializer performs without a loss is not refused.
/// No value comes from the wrong sibling or list element, and neither spellings nor certain origins cause a refusal.
/// </remarks>
public sealed class UpdateLawTests
{
    private const string Precise = "0.12345678901234567890123";

    private static readonly int InputCount = int.Parse(
        Environment.GetEnvironmentVariable("DYNAMOKV_UPDATES") ?? "3000", CultureInfo.InvariantCulture);

    private static readonly JsonSerializerOptions[] Options =
    [
        DynamoKvJson.DefaultOptions,
        new(DynamoKvJson.DefaultOptions) { Converters = { new JsonStringEnumConverter() } },
        new(JsonSerializerDefaults.Web),
        new() { PropertyNamingPolicy = JsonNamingPolicy.CamelCase, DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull },
    ];

    private static readonly Dictionary<string, UpdateSample> Samples = new UpdateSample[]
    {
        new UpdateSample<PlainSample>(
            new() { ["count"] = ["1", "\"2\""], ["ratio"] = ["2.0", Precise], ["status"] = ["1", "\"New\""] }, [],
            ("$.count", plain => plain.Count++), ("$.status", plain => plain.Status = SampleStatus.Shipped)),
        new UpdateSample<StockSample>(
            new() { ["stock"] = ["{}", """{"milk":2,"tea":1}""", """{"milk":2,"flour":1.5}"""] }, [],
            ("$.stock.milk", shop => shop.Stock["milk"] = 9)),
        new UpdateSample<BalanceSample>(
            new() { ["balance"] = ["10", "10.5"], ["status"] = ["1", "\"Refunded\""] }, [],
            ("$.balance", account => account.Deposit(5))),
        new UpdateSample<PriceSample>(
            new() { ["version"] = ["1", "2"], ["price"] = ["1250", "0"], ["weight"] = ["2.0", Precise] },
            ["$.version", "$.price"], ("$.price", item => item.Price = 20), ("$.weight", item => item.Weight = 3)),
        new UpdateSample<ScaledSample>(
            new() { ["stage"] = ["\"New\"", "\"Shipped\""], ["sizes"] = ["[1,10]", "[]"] }, ["$.stage", "$.sizes"],
            ("$.sizes", scaled => scaled.Sizes = [.. scaled.Sizes ?? [], 7])),
        new UpdateSample<RenamedSample>(
            new() { ["mail"] = ["\"x\"", "null"], ["email"] = ["\"x\"", "\"y\""], ["password"] = ["\"p\""] },
            ["$.mail", "$.email"], ("$.email", user => user.Email = "z")),
        new UpdateSample<ExtendedSample>(
            new() { ["qty"] = ["0", "3"], ["count"] = ["3", "4"] }, ["$.qty", "$.count"], ("$.count", line => line.Count++)),
        new UpdateSample<GuardedSample>(
            new() { ["level"] = ["0", "10"] }, [], ("$.level", guarded => guarded.Level -= 5)),
        new UpdateSample<ReadingsSample>(
            new() { ["values"] = ["[1.5,null]", "[2.0,null]", $"[{Precise},1]"] }, [],
            ("$.values[2]", readings => readings.Values = [.. readings.Values ?? [], 7])),
        new UpdateSample<OrderSample>(
            new()
            {
                ["lines"] = [$$"""[{"version":1,"price":1250,"weight":{{Precise}}},{"price":3,"note":"n"}]""", """[{"price":1,"note":"n"}]"""],
                ["buyers"] = ["""[{"mail":"x"}]""", """[{"email":"y","password":"p"},{"mail":"x"}]"""],
            },
            ["$.lines[0].version", "$.lines[0].price", "$.buyers[0].mail", "$.buyers[1].mail"],
            ("$.lines[0].price", order => order.Lines?.FirstOrDefault()?.Price = 20),
            ("$.buyers[0].email", order => order.Buyers?.FirstOrDefault()?.Email = "z"),
            ("$.lines[2]", order => order.Lines?.Add(new()))),
        new UpdateSample<BaseSample>(
            new() { ["age"] = ["2"], ["isInMonths"] = ["true", "false"] }, ["$.age", "$.isInMonths"],
            ("$.age", pet => ((DerivedSample)pet).Age++)) { Header = "\"$type\":\"derived\"" },
        new UpdateSample<SealedSample>(
            new() { ["seal"] = ["""{"value":7}"""], ["version"] = ["1", "2"], ["size"] = ["4"] }, ["$.version", "$.size"],
            ("$.size", box => box.Size++)) { HasUnreadablePart = true },
        new OriginSample(),
    }.ToDictionary(sample => sample.Name);

    public static TheoryData<string> Names => [.. Samples.Keys];

    [Theory]
    [MemberData(nameof(Names))]
    public void An_update_reads_back_and_keeps_the_rest_or_is_refused_for_a_loss(string name)
    {
        var count = (InputCount + Samples.Count - 1) / Samples.Count;

        var outcomes = Enumerable.Range(0, count)
            .Select(seed => Samples[name].Check(new DeterministicRandom((ulong)seed), Options[seed % Options.Length]))
            .ToList();

        var problems = outcomes.Select((outcome, seed) => (outcome.Problem, seed)).Where(one => one.Problem is not null).ToList();
        Assert.True(
            problems.Count == 0,
            $"{problems.Count} of {count} inputs break a law.\n{string.Join('\n', problems.Take(3))}");
        Assert.InRange(outcomes.Count(outcome => outcome.IsStored), count / 4, count - 1);
    }
}
