using System.Text.Json;
using System.Text.Json.Serialization;
using Product = DynamoKv.Tests.Client.Examples.MigrationExample.Product;

namespace DynamoKv.Tests.Client.Json;

/// <summary>Tests updates of stored values that read the same, such as enum names that the type lacks.</summary>
public sealed class UncertainOriginTests : IDisposable
{
    private const string Stuck = """{"id":1,"phase":"Stuck"}""";
    private const string Void = """{"id":2,"phase":"Void"}""";

    private readonly JsonKeyHarness _key = new();

    [JsonConverter(typeof(PhaseConverter))]
    private enum Phase { Other, Ready }

    [Flags]
    private enum Access { ReadOnly = 1, Hidden = 2 }

    [Theory]
    [InlineData(Stuck, false)]
    [InlineData(Stuck, true)]
    [InlineData("""{"id":1,"phase":"Other"}""", false)]
    [InlineData("""{"id":1}""", false)]
    public void A_merge_that_builds_its_result_from_differing_values_is_refused(string other, bool discardsUnknown)
    {
        _key.Store(other, Void);

        AssertRefused("$.phase", () => _key.Update<Job>(
            job => job, new() { DiscardUnknownProperties = discardsUnknown }, all => all[1] with { Id = 3 }));
    }

    [Theory]
    [InlineData(0, Stuck)]
    [InlineData(1, Void)]
    public void A_sibling_that_the_merge_returns_keeps_its_own_value(int chosen, string expected)
    {
        _key.Store(Stuck, Void);

        Assert.Equal(expected, _key.Update<Job>(job => job, merge: all => all[chosen]));
    }

    [Fact]
    public void A_sibling_that_the_merge_edits_no_longer_identifies_the_value()
    {
        _key.Store(Stuck, Void);

        AssertRefused("$.phase", () => _key.Update<NamedJob>(job => job, merge: all =>
        {
            (all[0].Id, all[0].Phase) = (all[1].Id, all[1].Phase);
            return all[0];
        }));
    }

    [Fact]
    public void Elements_whose_origin_is_certain_keep_their_values()
    {
        Assert.Equal($"[{Void},{Stuck}]", UpdateJobs(jobs => [jobs[1], jobs[0]]));
        Assert.Equal($"[{Void}]", UpdateJobs(jobs => [jobs[1]]));
        Assert.Equal(
            $$"""[{{Stuck}},{"id":3,"phase":"Void"}]""", UpdateJobs(jobs => [jobs[0], jobs[1] with { Id = 3 }]));
        Assert.Equal(
            $$"""[{"id":3,"phase":"Other"},{{Stuck}},{{Void}}]""", UpdateJobs(jobs => [new(3, Phase.Other), .. jobs]));
        Assert.Equal("""[{"id":2,"phase":"Ready"}]""", UpdateJobs(jobs => [jobs[1] with { Phase = Phase.Ready }]));

        _key.Store($"[{Stuck}]", $"[{Void}]");
        Assert.Equal($"[{Void},{Stuck}]", _key.Update<Job[]>(jobs => jobs, merge: all => [.. all[1], .. all[0]]));
    }

    [Fact]
    public void An_edited_element_that_could_come_from_another_place_is_refused()
    {
        AssertRefused("$[].phase", () => UpdateJobs(jobs => [jobs[1] with { Id = 3 }]));
        AssertRefused("$[].phase", () => UpdateJobs(jobs => [jobs[1], jobs[0] with { Id = 3 }]));
        AssertRefused("$[].phase", () => UpdateJobs(jobs => [jobs[1] with { Id = 3 }, jobs[0] with { Id = 4 }]));
    }

    [Fact]
    public void Elements_that_read_the_same_must_all_stay_in_order()
    {
        const string Stored = """["Stuck","Void","Ready"]""";
        _key.Store(Stored);
        AssertRefused("$[]", () => _key.Update<Phase[]>(phases => phases[1..]));
        AssertRefused("$[]", () => _key.Update<Phase[]>(phases => [phases[2], phases[1], phases[0]]));
        AssertRefused("$[]", () => _key.Update<Phase[]>(phases => [Phase.Other, .. phases]));

        Assert.Equal("""["Stuck","Void"]""", _key.Update<Phase[]>(phases => phases[..2]));
    }

    [Fact]
    public void An_edited_element_keeps_the_values_of_its_own_list()
    {
        _key.Store("""[{"id":1,"value":["Stuck","Void"]},{"id":2,"value":["Late"]}]""");
        AssertRefused("$[].value[]", () => _key.Update<Box<Phase[]>[]>(boxes => [boxes[1] with { Id = 3 }]));

        Assert.Equal(
            """[{"id":3,"value":["Stuck","Void"]},{"id":2,"value":["Late"]}]""",
            _key.Update<Box<Phase[]>[]>(boxes => [boxes[0] with { Id = 3 }, boxes[1]]));
    }

    [Fact]
    public void A_value_that_reads_as_an_omitted_default_follows_the_rules_for_unknown_properties()
    {
        using var key = new JsonKeyHarness(
            new(JsonSerializerDefaults.Web) { DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingDefault });
        key.Store(Stuck, Void);
        Assert.ThrowsAny<JsonException>(() => key.Update<Job>(job => job));

        key.Store(Void);
        Assert.Equal("""{"id":3,"phase":"Void"}""", key.Update<Job>(job => job with { Id = 3 }));
        Assert.Equal("""{"id":3,"phase":"Ready"}""", key.Update<Job>(job => job with { Phase = Phase.Ready }));
        Assert.Equal("""{"id":3}""", key.Update<Job>(job => job with { Phase = Phase.Other }));
    }

    [Fact]
    public void Numbers_that_differ_beyond_the_precision_of_their_type_are_different_values()
    {
        AssertRefused("$.value", () => Combine<double>(_key, "9007199254740993", "9007199254740992"));
        AssertRefused("$.value", () => Combine<float>(_key, "0.1234567891", "0.1234567892"));
    }

    [Fact]
    public void Spellings_of_one_value_are_not_refused()
    {
        Combine<Phase>(_key, "\"Ready\"", "\"READY\"", "1");
        Combine<Phase?>(_key, "\"Void\"", "\"\\u0056oid\"");
        Combine<DayOfWeek>(_key, "1", "\"Monday\"", "\"monday\"", "\"1\"");
        Combine<Access>(_key, "3", "\"Hidden, ReadOnly\"", "\"readonly,hidden\"");
        Combine<int?>(_key, "1", "\"1\"");
        Combine<double>(_key, "1", "1.0", "10e-1", "\"1.00\"");
        Combine<float>(_key, "0.1", "0.100000001", "0.10000000149011612");
        Combine<decimal>(_key, "1.50", "\"1.50\"", "150e-2");
        Combine<System.Numerics.BigInteger>(_key, "7", "\"7\"", "\"+07\"");
        Combine<string>(_key, "\"é\"", "\"\\u00e9\"");
        Combine<DateTime>(_key, "\"2020-02-03\"", "\"2020-02-03T00:00\"", "\"2020-02-03T00:00:00.000\"");
        Combine<DateTimeOffset>(_key, "\"2020-02-03T04:05:06Z\"", "\"2020-02-03T04:05:06.0+00:00\"");
        Combine<TimeSpan>(_key, "\"01:00:00\"", "\"0.01:00:00.000\"");
        Combine<Guid>(_key, "\"abcdef00-0000-0000-0000-000000000000\"", "\"ABCDEF00-0000-0000-0000-000000000000\"");
        Combine<JsonElement>(_key, """{"a":1}""", """{ "\u0061": 1 }""");
        Combine<Dictionary<DayOfWeek, int[]>>(_key, """{"monday":[1]}""", """{"Monday":["1"]}""");

        var snakeCase = new JsonStringEnumConverter(JsonNamingPolicy.SnakeCaseLower);
        using var named = new JsonKeyHarness(new(JsonSerializerDefaults.Web) { Converters = { snakeCase } });
        Combine<Access>(named, "3", "\"hidden, read_only\"", "\"ReadOnly, Hidden\"");
    }

    [Fact]
    public void The_old_and_the_new_form_of_a_migrated_value_are_not_refused()
    {
        string[] forms = ["""{"version":1,"price":250}""", """{"version":2,"price":2.5}"""];
        _key.Store(forms);
        Assert.Equal(forms[1], _key.Update<Priced>(item => item, merge: all => new(2, all[0].Price)));

        _key.Store(forms);
        Assert.Equal(forms[1], _key.Update<Product>(item => item, merge: all => new() { Price = all[0].Price }));

        _key.Store($$"""[{"version":1,"price":100},{{forms[0]}}]""");
        Assert.Equal("""[{"version":2,"price":3.5}]""", _key.Update<Priced[]>(items => [new(2, items[1].Price + 1)]));
    }

    public void Dispose() => _key.Dispose();

    // Merges siblings that hold the given values into a new object, and checks that it holds one of them.
    private static void Combine<T>(JsonKeyHarness key, params string[] values)
    {
        key.Store([.. values.Select(value => $$"""{"id":1,"value":{{value}}}""")]);

        var json = key.Update<Box<T>>(box => box, merge: all => new(2, all[^1].Value));

        Assert.Contains(json, values.Select(value => $$"""{"id":2,"value":{{value}}}"""));
    }

    private string UpdateJobs(Func<Job[], Job[]> change)
    {
        _key.Store($"[{Stuck},{Void}]");
        return _key.Update(change);
    }

    private void AssertRefused(string path, Action update)
    {
        var writes = _key.WriteCount;
        var message = Assert.ThrowsAny<JsonException>(update).Message;
        Assert.Contains($"different stored values at {path} ", message, StringComparison.Ordinal);
        Assert.Contains("as a string", message, StringComparison.Ordinal);
        Assert.Equal(writes, _key.WriteCount);
    }

    private sealed record Job(int Id, Phase Phase);

    private sealed record Box<T>(int Id, T Value);

    private sealed class NamedJob
    {
        public int Id { get; set; }

        public string Phase { get; set => field = value == "Ready" ? value : "Other"; } = "Other";
    }

    private sealed class Priced(int version, decimal price)
    {
        public int Version { get; } = 2;

        public decimal Price { get; } = version == 1 ? price / 100 : price;
    }

    private sealed class PhaseConverter : JsonConverter<Phase>
    {
        public override Phase Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
            Enum.TryParse<Phase>(JsonElement.ParseValue(ref reader).ToString(), true, out var phase)
                ? phase
                : Phase.Other;

        public override void Write(Utf8JsonWriter writer, Phase value, JsonSerializerOptions options) =>
            writer.WriteStringValue(value.ToString());
    }
}
