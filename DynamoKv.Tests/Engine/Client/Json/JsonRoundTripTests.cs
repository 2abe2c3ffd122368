// Tests that every shape of type is either stored whole or refused before a write.
using System.Collections.Concurrent;
using System.Collections.ObjectModel;
using System.Numerics;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace DynamoKv.Tests.Client.Json;

public sealed class JsonRoundTripTests : IDisposable
{
    private readonly JsonKeyHarness _key = new();

    private enum Color
    {
        Red,
        Green,
    }

    [JsonConverter(typeof(JsonStringEnumConverter))]
    private enum Size
    {
        Small,
        Large,
    }

    [Fact]
    public void Get_only_collections_and_properties_are_restored()
    {
        var cart = new Basket { Items = { "milk" }, Counts = { ["Milk"] = 2 }, Home = { City = "Oslo" } };

        var read = AssertRoundTrip(cart, """{"items":["bag","milk"],"counts":{"Milk":2},"home":{"city":"Oslo"}}""");

        Assert.Equal(2, read.Counts["MILK"]); // The collection keeps its comparer.
    }

    [Fact]
    public void Private_setters_are_restored() => AssertRoundTrip(new Account().Deposit(10), """{"balance":10}""");

    [Fact]
    public void Fields_and_tuples_are_stored()
    {
        AssertRoundTrip(("milk", 2), """{"item1":"milk","item2":2}""");
        AssertRoundTrip<(int, int)?>((1, 2), """{"item1":1,"item2":2}""");
        AssertRoundTrip((1, 2, 3, 4, 5, 6, 7, 8), """{"item1":1,"item2":2,"item3":3,"item4":4,"item5":5,"item6":6,"item7":7,"rest":{"item1":8}}""");
        AssertRoundTrip(new Vector2(1, 2), """{"x":1,"y":2}""");
        AssertRoundTrip(new Person(7) { Name = "ann", Color = Color.Green }, """{"id":7,"nick":"ann","color":"Green"}""");
    }

    [Fact]
    public void An_immutable_struct_is_restored() => AssertRoundTrip(new Money(5), """{"amount":5}""");

    [Fact]
    public void Framework_types_with_hidden_data_are_stored()
    {
        AssertRoundTrip(BigInteger.Pow(-10, 21), "\"-1000000000000000000000\"");
        AssertRoundTrip(new Dictionary<BigInteger, BigInteger?> { [7] = 8, [9] = null }, """{"7":"8","9":null}""");
        AssertRoundTrip(new StringBuilder("text"), "\"text\"");
        AssertRoundTrip(new Stack<int>([1, 2, 3]), "[3,2,1]");
        AssertRoundTrip(new ConcurrentStack<int>([1, 2, 3]), "[3,2,1]");
        AssertRoundTrip(ImmutableStack.Create(1, 2, 3), "[3,2,1]");
    }

    [Fact]
    public void Types_that_the_web_defaults_handle_keep_their_exact_JSON()
    {
        AssertUnchanged(new Invoice("é<", 2, Color.Green, Size.Large, null) { Secret = "x" });
        AssertUnchanged(new Dictionary<Color, Color?> { [Color.Green] = Color.Red, [Color.Red] = null });
        AssertUnchanged(new { Name = "ann", Tags = new[] { "a" }, At = DateTimeOffset.UnixEpoch });
        AssertUnchanged<Shape>(new Circle(2));
        AssertUnchanged<Payment>(new Cash(5));
        AssertUnchanged<object>(new Card(5, "4242"));
        AssertUnchanged(new Cached { Name = "ann" });
        AssertUnchanged(new Twin { Name = "ann" });
        AssertUnchanged(Tuple.Create(KeyValuePair.Create("a", 1), ImmutableArray.Create(1.5m), Guid.Empty));
        AssertUnchanged<IEnumerable<int>>(CountTo(3));

        static IEnumerable<int> CountTo(int last)
        {
            for (var number = 1; number <= last; number++)
            {
                yield return number;
            }
        }
    }

    [Fact]
    public void Data_that_cannot_be_read_back_is_refused()
    {
        AssertRefused<Payment>(new Card(5, "4242"), "Card.Last4", "[JsonDerivedType");
        AssertRefused(new Ledger("rent"), ".lines[0]", "setter");
        AssertRefused(new Journal().Add("rent"), ".lines[0]", "setter");
        AssertRefused(new Complex(1, 2), ".real", "setter");
        AssertRefused(new Page { 1 }, "Page.Total", "as a property");
        AssertRefused<List<int>>(new Page(), "Page.Total", "as a property");
        AssertRefused(Enumerable.Range(1, 2).GroupBy(number => number).ToList(), ".Key", "as a property");
    }

    [Fact]
    public void A_stored_value_that_the_type_cannot_restore_is_read_and_kept()
    {
        _key.Store("""[{"Lines":["rent"]}]""");

        Assert.Single(_key.Read<Ledger[]>());
        Assert.Equal("""[{"Lines":["rent"]}]""", _key.Update<Ledger[]>(ledgers => ledgers));
    }

    [Fact]
    public void An_update_does_not_fill_the_cache_of_a_computed_property()
    {
        _key.Put(new Cached { Name = "ann" });

        var json = _key.Update<Cached>(cached =>
        {
            cached.Name = "bob";
            return cached;
        });

        Assert.Equal("""{"name":"bob","upper":"BOB"}""", json);
    }

    [Fact]
    public void A_view_of_a_restored_collection_follows_an_update()
    {
        _key.Put(new Shelf { Items = { "milk" } });

        var json = _key.Update<Shelf>(shelf =>
        {
            shelf.Items.Add("eggs");
            return shelf;
        });

        Assert.Equal("""{"items":["milk","eggs"],"view":["milk","eggs"]}""", json);
    }

    public void Dispose() => _key.Dispose();

    private void AssertUnchanged<T>(T value) => AssertRoundTrip(value, JsonSerializer.Serialize(value, JsonSerializerOptions.Web));

    /// <summary>Passes a value through every JSON method, alone and nested, and returns it as it was read.</summary>
    private T AssertRoundTrip<T>(T value, string json)
    {
        Assert.Equal($$"""{"a":[{"value":{{json}}}]}""", _key.Put(Nest(value)));
        Assert.Equal(json, _key.Put(_key.Read<Dictionary<string, Box<T>[]>>()["a"][0].Value));
        Assert.Equal(json, _key.Update<T>(stored => stored));
        _key.Store(json, json);
        Assert.Equal(json, _key.Update<T>(merged => merged));
        Assert.Equal(json, _key.Put(JsonKeyHarness.PassThroughRegister(value)));
        return _key.Read<T>();
    }

    private void AssertRefused<T>(T value, string member, string remedy)
    {
        _key.Store();
        Action[] writes =
        [
            () => _key.Put(value), () => _key.Put(Nest(value)), () => _key.Update<T>(_ => value),
            () => JsonKeyHarness.PassThroughRegister(value),
        ];

        Assert.All(writes.Select(write => Assert.ThrowsAny<JsonException>(write).Message), message =>
        {
            Assert.Contains(member, message, StringComparison.Ordinal);
            Assert.Contains(remedy, message, StringComparison.Ordinal);
        });
        Assert.Equal(0, _key.WriteCount);
    }

    private static Dictionary<string, Box<T>[]> Nest<T>(T value) => new() { ["a"] = [new(value)] };

    private sealed record Box<T>(T Value);

    private sealed class Basket
    {
        public List<string> Items { get; } = ["bag"];

        public Dictionary<string, int> Counts { get; } = new(StringComparer.OrdinalIgnoreCase);

        public Address Home { get; } = new();
    }

    private sealed class Address
    {
        public string? City { get; set; }
    }

    private sealed class Account
    {
        public decimal Balance { get; private set; }

        public Account Deposit(decimal amount)
        {
            Balance += amount;
            return this;
        }
    }

    private sealed class Person(int id)
    {
        public readonly int Id = id;

        [JsonPropertyName("nick")]
        public string? Name;

        [JsonConverter(typeof(JsonStringEnumConverter))]
        public Color Color;

        [JsonIgnore]
        public string Password = "secret";

        public Action Changed = () => { };
    }

    private readonly struct Money(decimal amount)
    {
        public decimal Amount { get; } = amount;
    }

    private sealed record Invoice(string Text, int Count, Color Color, Size Size, int? Discount)
    {
        public int Total => Count * 3;

        [JsonIgnore]
        public string? Secret { get; init; }
    }

    [JsonDerivedType(typeof(Circle), "circle")]
    private abstract record Shape;

    private sealed record Circle(int Radius) : Shape;

    private record Payment(decimal Amount);

    private sealed record Cash(decimal Amount) : Payment(Amount);

    private sealed record Card(decimal Amount, string Last4) : Payment(Amount);

    private sealed class Cached
    {
        public string Name { get; set; } = "";

        public string Upper => field ??= Name.ToUpperInvariant();
    }

    private sealed class Twin
    {
        public string name = "";

        public string Name { get => name; set => name = value; }
    }

    private sealed class Ledger()
    {
        private readonly List<string> _lines = [];

        public Ledger(string line)
            : this() => _lines.Add(line);

        public IReadOnlyList<string> Lines => _lines;
    }

    private sealed class Journal
    {
        private readonly List<string> _entries = [];

        public Journal() => Lines = _entries.AsReadOnly();

        public IReadOnlyList<string> Lines { get; }

        public Journal Add(string line)
        {
            _entries.Add(line);
            return this;
        }
    }

    private sealed class Shelf
    {
        public Shelf() => View = Items.AsReadOnly();

        public List<string> Items { get; } = [];

        public ReadOnlyCollection<string> View { get; }
    }

    private sealed class Page : List<int>
    {
        public int Total { get; set; }
    }
}
