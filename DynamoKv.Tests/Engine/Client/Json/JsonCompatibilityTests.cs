using System.Collections.Specialized;
using System.Text.Json;
using System.Text.Json.Serialization;
using DynamoKv.Client;

namespace DynamoKv.Tests.Client.Json;

/// <summary>Compares the client with the serializer's web defaults on difficult types.</summary>
public sealed class JsonCompatibilityTests : IDisposable
{
    /// <summary>The types that the web defaults write and read without an error, but that the client refuses.</summary>
    private static readonly string[] Refused =
    [
        "derived object with more data", "descending set", "dirty flag", "field behind a get-only property",
        "get-only list of an abstract type", "get-only object that cannot be deserialized", "private list",
    ];

    private static readonly Dictionary<string, Trial> Trials = new()
    {
        ["record"] = Trial.Of(new Item("milk", 2)),
        ["lock and expiry"] = Trial.Of(new Session { End = DateTime.UnixEpoch }),
        ["value that changes by itself"] = Trial.Of(new Ticking { Name = "ann" }),
        ["private setter"] = Trial.Of(new Account().Deposit(100)),
        ["get-only random ID"] = Trial.Of(new Entity()),
        ["get-only constant that cannot be deserialized"] = Trial.Of(new Policy()),
        ["computed abstract value"] = Trial.Of(new Computed()),
        ["member ignored when reading"] = Trial.Of(new Stamped { Host = "a", Port = 1 }),
        ["tuple"] = Trial.Of(("milk", 2)),
        ["stack"] = Trial.Of(new Stack<int>([1, 2])),
        ["dictionary in another order"] = Trial.Of<IDictionary<string, int>>(
            new SortedDictionary<string, int> { ["b"] = 1, ["a"] = 2 }),
        ["derived object with more data"] = Trial.Of<Item>(new Gift("milk", 2, "ann")),
        ["descending set"] = Trial.Of(new SortedSet<int>([1, 2], Comparer<int>.Create((a, b) => b - a))),
        ["dirty flag"] = Trial.Of(new Tracked().Touch()),
        ["field behind a get-only property"] = Trial.Of(new Hero { health = 7 }),
        ["get-only list of an abstract type"] = Trial.Of(new Journal { Entries = { new Deposit(5) } }),
        ["get-only object that cannot be deserialized"] = Trial.Of(new Limited().With(7)),
        ["private list"] = Trial.Of(new Ledger().Add("rent")),
    };

    private readonly JsonKeyHarness _key = new();

    private enum Color { Red, Green }

    [Fact]
    public void Only_the_listed_types_work_with_the_web_defaults_and_are_refused()
    {
        Assert.All(Trials.Values, trial => Assert.NotEmpty(trial.RunWebDefaults()));

        var refused = Trials.Where(trial => Record.Exception(() => trial.Value.Put(_key)) is JsonException);

        Assert.Equal(Refused, refused.Select(trial => trial.Key).Order(StringComparer.Ordinal));
        Assert.All(Trials.ExceptBy(Refused, trial => trial.Key), trial => trial.Value.Put(_key));
    }

    [Fact]
    public void Whatever_the_web_defaults_stored_can_be_read() => Assert.All(Trials.Values, trial =>
    {
        _key.Store(trial.RunWebDefaults());
        trial.Read(_key);
    });

    [Fact]
    public void A_property_that_cannot_be_deserialized_does_not_hide_the_others()
    {
        _key.Store("""{"limit":{"value":7},"id":3}""");

        var read = _key.Read<Limited>();

        Assert.Equal((1, 3), (read.Limit.Value, read.Id));
    }

    [Fact]
    public void An_object_stays_readable_and_updatable_when_a_computed_property_changes()
    {
        _key.Store("""{"end":"1970-01-01T00:00:00Z","name":"ann","isExpired":false}""");

        Assert.True(_key.Read<Session>().IsExpired);
        Assert.Contains("bob", _key.Update<Session>(Rename), StringComparison.Ordinal);
    }

    [Fact]
    public void A_list_with_changing_values_keeps_its_unknown_properties()
    {
        _key.Store("""[{"name":"a","ticks":-1,"gift":true},{"name":"b","ticks":-2}]""");

        Assert.Equal(
            """[{"name":"b","ticks":-2},{"name":"a","ticks":-1,"gift":true}]""",
            _key.Update<Ticking[]>(items => [items[1], items[0]]));
    }

    [Theory]
    [InlineData(JsonIgnoreCondition.Never)]
    [InlineData(JsonIgnoreCondition.WhenWritingDefault)]
    public void An_update_keeps_what_explicit_options_cannot_read(JsonIgnoreCondition condition)
    {
        using var key = new JsonKeyHarness(new(JsonSerializerDefaults.Web) { DefaultIgnoreCondition = condition });
        key.Store("""{"name":"ann","balance":100}""");

        Assert.Equal("""{"name":"bob","balance":100}""", key.Update<Account>(Rename));
    }

    [Fact]
    public void An_update_that_would_erase_what_explicit_options_cannot_read_is_refused()
    {
        using var key = new JsonKeyHarness(new(JsonSerializerDefaults.Web));
        key.Store("""[{"name":"ann","balance":100}]""");
        AssertRefused("$[].balance", () => key.Update<Account[]>(_ => [new() { Name = "bob" }]));
        Assert.Equal("""[{"name":"bob","balance":100}]""", key.Update<Account[]>(accounts => [Rename(accounts[0])]));

        key.Store("""{"ann":{"name":"ann","balance":100}}""");
        AssertRefused("$.ann.balance", () => key.Update<Dictionary<string, Account>>(_ => new() { ["ann"] = new() }));

        key.Store("""[{"ann":{"name":"ann","balance":100}}]""");
        AssertRefused(
            "$[].ann.balance",
            () => key.Update<Dictionary<string, Account>[]>(_ => [[], new() { ["ann"] = new() { Name = "bob" } }]));

        key.Store("""{"tags":["a"]}""");
        AssertRefused("$.tags", () => key.Update<Tagged>(_ => new() { Tags = { "b" } }));
    }

    [Fact]
    public void A_copy_of_the_default_options_uses_an_added_converter_and_still_checks_writes()
    {
        using var key = new JsonKeyHarness(
            new(DynamoKvJson.DefaultOptions) { Converters = { new JsonStringEnumConverter() } });

        Assert.Equal("""{"item1":"Green","item2":"Red"}""", key.Put<(Color, Color?)>((Color.Green, Color.Red)));
        AssertRefused("$.lines[0]", () => key.Put(new Ledger().Add("rent")));
    }

    [Fact]
    public void Every_ignore_condition_applies_to_a_field()
    {
        var stamped = new Stamped { Password = "hunter2", Note = null, Count = 0 };
        Assert.Equal("""{"host":null,"port":0}""", _key.Put(stamped));
        _key.Store("""{"host":"a","port":1,"password":"p","note":"n","count":2}""");

        var read = _key.Read<Stamped>();

        Assert.Equal((null, 0, "p", "n", 2), (read.Host, read.Port, read.Password, read.Note, read.Count));
        Assert.Contains("\"password\":\"p\"", _key.Update<Stamped>(same => same), StringComparison.Ordinal);
    }

    [Fact]
    public void A_value_whose_identity_or_content_JSON_cannot_hold_is_refused()
    {
        AssertRefused("[JsonDerivedType]", () => _key.Put<Entry[]>([new Deposit(5)]));
        AssertRefused("NameValueCollection", () => _key.Put(new NameValueCollection { ["city"] = "Oslo" }));
        AssertRefused("NameValueCollection", () => _key.Put(new { Form = new NameValueCollection() }));
        AssertRefused("$.stats[1].mean", () => _key.Put(new { Stats = new[] { new Stats(1), new Stats(double.NaN) } }));
        Assert.Equal(0, _key.WriteCount);
    }

    [Fact]
    public void A_type_that_cannot_be_deserialized_at_all_is_stored() =>
        Assert.Equal("""{"value":7}""", _key.Put(Limit.Of(7)));

    public void Dispose() => _key.Dispose();

    private static T Rename<T>(T value)
        where T : Named
    {
        value.Name = "bob";
        return value;
    }

    private static void AssertRefused(string expected, Action write) =>
        Assert.Contains(expected, Assert.ThrowsAny<JsonException>(write).Message, StringComparison.Ordinal);

    private sealed record Trial(Func<string> RunWebDefaults, Action<JsonKeyHarness> Put, Action<JsonKeyHarness> Read)
    {
        public static Trial Of<T>(T value) => new(
            () =>
            {
                var json = JsonSerializer.Serialize(value, JsonSerializerOptions.Web);
                Assert.NotNull(JsonSerializer.Deserialize<T>(json, JsonSerializerOptions.Web));
                return json;
            },
            key => key.Put(value),
            key => Assert.NotNull(key.Read<T>()));
    }

    private record Item(string Name, int Count);

    private sealed record Gift(string Name, int Count, string From) : Item(Name, Count);

    private sealed record Stats(double Mean);

    private abstract record Entry(int Amount);

    private sealed record Deposit(int Amount) : Entry(Amount);

    private class Named
    {
        [JsonPropertyOrder(-1)]
        public string? Name { get; set; }
    }

    private sealed class Session : Named
    {
        private readonly Lock _gate = new();

        public DateTime End { get; set; }

        public bool IsExpired
        {
            get
            {
                lock (_gate)
                {
                    return End < DateTime.UtcNow;
                }
            }
        }
    }

    private sealed class Ticking : Named
    {
        private static long _clock;

        public long Ticks => Interlocked.Increment(ref _clock) + (Name?.Length ?? 0);
    }

    private sealed class Account : Named
    {
        public decimal Balance { get; private set; }

        public Account Deposit(decimal amount)
        {
            Balance += amount;
            return this;
        }
    }

    private sealed class Entity
    {
        public Guid Id { get; } = Guid.NewGuid();
    }

    private sealed class Tagged
    {
        public List<string> Tags { get; } = [];
    }

    private sealed class Limit
    {
        private Limit(int value) => Value = value;

        public int Value { get; }

        public static Limit Of(int value) => new(value);
    }

    private sealed class Policy
    {
        public Limit Limit { get; } = Limit.Of(1);
    }

    private sealed class Limited
    {
        public Limit Limit { get; private set; } = Limit.Of(1);

        public int Id { get; }

        public Limited With(int limit)
        {
            Limit = Limit.Of(limit);
            return this;
        }
    }

    private sealed class Computed
    {
        public int Amount { get; set; }

        public Entry Entry => new Deposit(Amount);
    }

    private sealed class Journal
    {
        public List<Entry> Entries { get; } = [];
    }

    private sealed class Stamped
    {
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenReading)]
        public int Port;

        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWriting)]
        public string? Password;

        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public string? Note;

        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public int Count;

        [JsonIgnore(Condition = JsonIgnoreCondition.WhenReading)]
        public string? Host { get; set; }
    }

    private sealed class Tracked
    {
        private int _changeCount;

        public bool IsDirty => _changeCount > 0;

        public Tracked Touch()
        {
            _changeCount++;
            return this;
        }
    }

    private sealed class Hero
    {
        public int health;

        public int Health => health;
    }

    private sealed class Ledger
    {
        private readonly List<string> _lines = [];

        public IReadOnlyList<string> Lines => _lines;

        public Ledger Add(string line)
        {
            _lines.Add(line);
            return this;
        }
    }
}
