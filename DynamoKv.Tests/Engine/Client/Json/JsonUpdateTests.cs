// Tests that an update keeps the parts of a stored document that it did not change.
using System.Numerics;
using System.Text.Json;
using System.Text.Json.Serialization;
using DynamoKv.Client;
using DynamoKv.Client.Mergeable;

namespace DynamoKv.Tests.Client.Json;

public sealed partial class JsonUpdateTests : IDisposable
{
    private const string TwoLines = """[{"item":"a","count":1,"note":"x"},{"item":"b","count":2}]""";

    private static readonly UpdateOptions Discard = new() { DiscardUnknownProperties = true };

    private readonly JsonKeyHarness _key = new();

    private enum State
    {
        Open,
        Paid,
    }

    [Theory]
    [InlineData("""{"item":"a","count":1,"email":"e"}""", """{"item":"a","count":2,"email":"e"}""")]
    [InlineData("""{"Item":"\u0061","COUNT":"1"}""", """{"Item":"\u0061","COUNT":2}""")]
    [InlineData("""{"item":"a","count":9,"Count":1}""", """{"item":"a","Count":2}""")]
    [InlineData("""{"big":1e400,"$schema":"s","none":null}""", """{"$schema":"s","item":null,"count":1,"big":1e400,"none":null}""")]
    [InlineData("\uFEFF{ \"count\": 1, \"a\": [ 1 ] }", """{"item":null,"count":2,"a":[ 1 ]}""")]
    public void Unknown_properties_and_the_stored_spelling_are_kept(string stored, string expected)
    {
        _key.Store(stored);

        Assert.Equal(expected, _key.Update<Line>(Increment));
    }

    [Fact]
    public void Nested_objects_keep_unknown_properties_and_removed_entries_stay_removed()
    {
        _key.Store("""{"a":{"item":"a","count":1,"x":1},"A":{"item":"A","count":1,"x":2},"b":{"x":3}}""");

        var json = _key.Update<Dictionary<string, Line>>(lines => new() { ["a"] = lines["a"], ["A"] = lines["A"] });

        Assert.Equal("""{"a":{"item":"a","count":1,"x":1},"A":{"item":"A","count":1,"x":2}}""", json);
    }

    [Fact]
    public void Unchanged_list_elements_keep_unknown_properties_wherever_they_move()
    {
        const string A = """{"item":"a","count":1,"note":"x"}""", B = """{"item":"b","count":2}""";
        Assert.Equal($"[{B},{A}]", UpdateLines(lines => [lines[1], lines[0]]));
        Assert.Equal($"[{A}]", UpdateLines(lines => [lines[0]]));
        Assert.Equal($"[{B}]", UpdateLines(lines => [lines[1]]));
        Assert.Equal($$"""[{"item":"c","count":0},{{A}},{{B}}]""", UpdateLines(lines => [new("c", 0), .. lines]));
        Assert.Equal($$"""[{{A}},{"item":"b","count":3}]""", UpdateLines(lines => [lines[0], Increment(lines[1])]));
    }

    [Theory]
    [InlineData(TwoLines, true)]
    [InlineData("""[{"item":"a","count":1,"note":"x"},{"item":"a","count":1,"note":"y"}]""", false)]
    public void A_list_element_that_cannot_be_identified_is_refused_unless_discarded(string stored, bool isEdited)
    {
        Line[] Change(Line[] lines) => isEdited ? [Increment(lines[0])] : [lines[1]];
        _key.Store(stored);

        AssertRefused("$[].note", () => _key.Update<Line[]>(Change));

        Assert.DoesNotContain("note", _key.Update<Line[]>(Change, Discard), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("""{"count":2,"email":"other"}""")]
    [InlineData("""{"count":2}""")]
    public void Siblings_must_agree_on_an_unknown_property(string other)
    {
        _key.Store("""{"count":1,"email":"e"}""", other);
        AssertRefused("$.email", () => _key.Update<Line>(Increment));
        Assert.Equal("""{"item":null,"count":3}""", _key.Update<Line>(Increment, Discard));

        _key.Store("""{"count":1,"email":"e"}""", """{"email":"e","count":2}""");
        Assert.Equal("""{"item":null,"count":3,"email":"e"}""", _key.Update<Line>(Increment));
    }

    [Fact]
    public void Entries_that_a_merge_takes_from_different_siblings_keep_their_unknown_properties()
    {
        _key.Store("""{"a":{"item":"a","count":1,"x":1}}""", """{"b":{"item":"b","count":1,"y":2}}""");

        var json = _key.Update<Dictionary<string, Line>>(lines => lines, merge: all => all.SelectMany(one => one).ToDictionary());

        Assert.Equal("""{"a":{"item":"a","count":1,"x":1},"b":{"item":"b","count":1,"y":2}}""", json);
    }

    [Fact]
    public void An_enum_name_stays_until_its_value_changes()
    {
        _key.Store("""[{"state":"Open","count":1}]""");

        Assert.Equal("""[{"state":"Open","count":2}]""", _key.Update<Bill[]>(bills => [bills[0] with { Count = 2 }]));
        Assert.Equal("""[{"state":1,"count":2}]""", _key.Update<Bill[]>(bills => [bills[0] with { State = State.Paid }]));
    }

    [Fact]
    public void Computed_properties_are_rewritten_and_ignored_ones_are_kept()
    {
        _key.Store("""{"note":"n","length":9,"secret":"s"}""");

        Assert.Equal("""{"length":0,"secret":"s"}""", _key.Update<Memo>(memo => memo with { Note = null }));
    }

    [Fact]
    public void Only_an_object_of_the_same_derived_type_inherits_unknown_properties()
    {
        _key.Store("""{"$type":"dog","age":1,"x":1}""");

        Assert.Equal("""{"$type":"dog","age":2,"x":1}""", _key.Update<Pet>(_ => new Dog(2)));
        Assert.Equal("""{"$type":"cat"}""", _key.Update<Pet>(_ => new Cat()));
    }

    [Fact]
    public void A_changed_value_with_a_custom_converter_must_not_hide_unknown_properties()
    {
        _key.Store("""{"id":1,"x":1}""");

        AssertRefused("$.x", () => _key.Update<Ticket>(_ => new(2)));
        Assert.Equal("""{"id":1,"x":1}""", _key.Update<Ticket>(ticket => ticket));
    }

    [Theory]
    [InlineData]
    [InlineData("""{"level":1}""")]
    [InlineData("""{"level":1}""", """{"level":2}""")]
    public void A_result_that_the_type_cannot_read_is_refused(params string[] siblings)
    {
        _key.Store(siblings);

        AssertRefused("could not read the value at $", () => _key.Update<Laws.GuardedSample>(_ => new(0) { Level = -1 }));
    }

    [Fact]
    public void A_migrated_document_keeps_its_unknown_properties_and_untouched_digits()
    {
        _key.Store("""{"version":1,"price":1250,"weight":0.12345678901234567890123,"x":1}""");

        var json = _key.Update<Laws.PriceSample>(item => new() { Price = 20, Weight = item.Weight });

        Assert.Equal("""{"version":2,"price":20,"weight":0.12345678901234567890123,"title":null,"x":1}""", json);
    }

    [Fact]
    public void A_mergeable_type_is_not_overwritten()
    {
        BinaryData[] states = [PnCounter.Empty.ToJson(), ObservedRemoveSet.Empty.ToJson(), new LastWriteWinsRegister<int>().ToJson()];
        foreach (var state in states.Select(json => json.ToString()))
        {
            _key.Store(state);
            AssertRefused("mergeable type", () => _key.Update<Line>(Increment, Discard));
            _key.Store("{}", state);
            AssertRefused("mergeable type", () => _key.Update<Line>(Increment));
        }

        _key.Store("""{"item":"pn-counter/1"}""");
        Assert.Equal("""{"item":"pn-counter/1","count":1}""", _key.Update<Line>(Increment));
    }

    [Fact]
    public void A_register_whose_number_lost_its_digits_keeps_its_text_and_can_be_set()
    {
        var stored = new LastWriteWinsRegister<BigInteger>(JsonSerializerOptions.Web).Set("a", 5, DateTimeOffset.UnixEpoch).ToJson();

        var register = LastWriteWinsRegister<BigInteger>.FromJson(stored);

        Assert.Equal(stored.ToString(), register.ToJson().ToString());
        Assert.ThrowsAny<JsonException>(() => register.Value);
        Assert.Equal(7, register.Set("b", 7, DateTimeOffset.UnixEpoch).Value);
    }

    [Fact]
    public void Explicit_options_are_used_as_given_and_reach_the_results()
    {
        using var key = new JsonKeyHarness(new() { PropertyNamingPolicy = JsonNamingPolicy.SnakeCaseUpper });

        Assert.Equal("{}", key.Put((1, 2)));
        key.Store("""{"ITEM":"a","COUNT":1,"count":7}""");
        Assert.Equal("""{"ITEM":"a","COUNT":2,"count":7}""", key.Update<Line>(Increment));
        Assert.Equal(new Line("a", 2), key.Get().ResolveJson<Line>(all => all[0]));
    }

    [Fact]
    public void A_generated_contract_applies_to_one_call()
    {
        var contract = LineContracts.Default.Line;

        var put = _key.Write(token => _key.Client.PutJsonAsync(KeyContext.Blind("cart"), new("a", 1), contract, null, token));
        _key.Store(put.Replace("}", ""","x":1}""", StringComparison.Ordinal));
        var updated = _key.Write(token => _key.Client.UpdateAsync("cart", line => Increment(line!), all => all[0], contract, null, token));

        Assert.Equal("""{"Item":"a","Count":2,"x":1}""", updated);
        Assert.Equal(new Line("a", 2), _key.Get().ResolveJson(all => all[0], contract));
    }

    public void Dispose() => _key.Dispose();

    private static Line Increment(Line line) => line with { Count = line.Count + 1 };

    private string UpdateLines(Func<Line[], Line[]> change)
    {
        _key.Store(TwoLines);
        return _key.Update(change);
    }

    private void AssertRefused(string expected, Action update)
    {
        var writes = _key.WriteCount;
        Assert.Contains(expected, Assert.ThrowsAny<JsonException>(update).Message, StringComparison.Ordinal);
        Assert.Equal(writes, _key.WriteCount);
    }

    private sealed record Line(string? Item, int Count);

    private sealed record Bill(State State, int Count);

    private sealed record Memo([property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] string? Note)
    {
        public int Length => Note?.Length ?? 0;

        [JsonIgnore]
        public string? Secret { get; init; }
    }

    [JsonDerivedType(typeof(Dog), "dog")]
    [JsonDerivedType(typeof(Cat), "cat")]
    private abstract record Pet;

    private sealed record Dog(int Age) : Pet;

    private sealed record Cat : Pet;

    [JsonConverter(typeof(TicketConverter))]
    private sealed record Ticket(int Id);

    private sealed class TicketConverter : JsonConverter<Ticket>
    {
        public override Ticket Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
            new(JsonElement.ParseValue(ref reader).GetProperty("id").GetInt32());

        public override void Write(Utf8JsonWriter writer, Ticket value, JsonSerializerOptions options) =>
            JsonSerializer.Serialize(writer, new { value.Id }, options);
    }

    [JsonSerializable(typeof(Line))]
    private sealed partial class LineContracts : JsonSerializerContext;
}
