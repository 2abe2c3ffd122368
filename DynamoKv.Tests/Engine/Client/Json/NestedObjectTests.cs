using System.Text.Json;

namespace DynamoKv.Tests.Client.Json;

/// <summary>Tests that the unknown properties of a nested object stay with it, and reach no other object.</summary>
public sealed class NestedObjectTests : IDisposable
{
    private const string Elm = """{"street":"Elm","code":1}""";
    private const string Oak = """{"street":"Oak","code":2}""";
    private const string Ash = """{"street":"Ash"}""";

    private static readonly Address NewAddress = new() { Street = "Ash" };

    private readonly JsonKeyHarness _key = new();

    [Fact]
    public void An_unchanged_object_keeps_them_even_as_a_copy()
    {
        Assert.Equal(Json(Elm, Ash), Update(Elm, "null", user => user with { Work = NewAddress }));
        Assert.Equal(Json(Elm, Oak), Update(Elm, Oak, user => new(user.Home! with { }, user.Work! with { })));
        Assert.Equal(Json(Oak, Elm), Update(Elm, Oak, user => new(user.Work! with { }, user.Home! with { })));
    }

    [Fact]
    public void The_instance_that_was_read_keeps_them_when_it_changes_or_moves()
    {
        const string Edited = """{"street":"Fir","code":1}""";
        Assert.Equal(Json(Edited, Oak), Update(Elm, Oak, user => user with { Home = Edit(user.Home!) }));
        Assert.Equal(Json("null", Edited), Update(Elm, "null", user => new(null, Edit(user.Home!))));
        Assert.Equal(Json(Oak, Elm), Update(Elm, Oak, user => new(user.Work, user.Home)));
        Assert.Equal(Json(Elm, Elm), Update(Elm, Ash, user => user with { Work = user.Home }));
    }

    [Theory]
    [InlineData("""{"street":"Elm","code":2}""")]
    [InlineData("""{"street":"Elm"}""")]
    public void Instances_that_read_the_same_keep_their_own(string other) =>
        Assert.Equal(Json(other, Elm), Update(Elm, other, user => new(user.Work, user.Home)));

    [Fact]
    public void A_new_object_inherits_nothing_from_one_that_has_moved_away() =>
        Assert.Equal(Json(Ash, Elm), Update(Elm, "null", user => new(NewAddress, user.Home)));

    [Fact]
    public void An_object_can_be_removed()
    {
        Assert.Equal(Json("null", Oak), Update(Elm, Oak, user => user with { Home = null }));
        Assert.Equal(Json(Ash, "null"), Update(Elm, Ash, user => new(user.Work, null)));
        Assert.Equal(Json("null", Ash), Update(Elm, """{"street":"Fir"}""", _ => new(null, NewAddress)));
    }

    [Fact]
    public void A_changed_copy_is_refused_in_place_and_elsewhere()
    {
        AssertRefused("$.home.code", () => Update(Elm, Oak, user => user with { Home = NewAddress }));
        AssertRefused("$.work.code", () => Update(Ash, Oak, user => user with { Work = Edit(user.Work! with { }) }));
        AssertRefused("$.home.code", () => Update(Elm, "null", user => new(null, Edit(user.Home! with { }))));

        _key.Store($$"""{"a":{{Elm}}}""");
        AssertRefused("$.a.code", () => _key.Update<Dictionary<string, Address>>(_ => new() { ["a"] = NewAddress }));
        AssertRefused("$.a.code", () => _key.Update<Dictionary<string, Address>>(_ => new() { ["b"] = NewAddress }));

        _key.Store($$"""{"home":[{{Elm}}],"work":[{{Oak}}]}""");
        AssertRefused(
            "$.home[].code", () => _key.Update<User<Address[]>>(user => new([], [.. user.Work!, NewAddress])));
    }

    [Fact]
    public void A_changed_copy_is_stored_if_they_are_discarded_or_null()
    {
        _key.Store(Json(Elm, "null"));
        var discarded = _key.Update<User<Address>>(
            user => user with { Home = NewAddress }, new() { DiscardUnknownProperties = true });

        Assert.Equal(Json(Ash, "null"), discarded);
        Assert.Equal(
            Json("""{"street":"Ash","code":null}""", Oak),
            Update("""{"code":null}""", Oak, user => user with { Home = NewAddress }));
    }

    [Fact]
    public void The_root_keeps_its_own_and_so_do_the_objects_in_a_changed_copy()
    {
        _key.Store($$"""{"home":{{Json(Elm, "null")}},"work":null,"age":7}""");
        Assert.Equal(
            $$"""{"home":{{Json(Elm, Ash)}},"work":null,"age":7}""",
            _key.Update<User<User<Address>>>(user => new(user.Home! with { Work = NewAddress }, null)));

        _key.Store($"[{Json(Elm, "null")}]");
        Assert.Equal(
            $"[{Json(Elm, Ash)}]", _key.Update<User<Address>[]>(users => [users[0] with { Work = NewAddress }]));
    }

    [Fact]
    public void They_follow_an_instance_between_lists_and_dictionary_keys()
    {
        _key.Store($$"""{"home":[{{Elm}},{{Oak}}],"work":[]}""");
        Assert.Equal(
            $$"""{"home":[{"street":"Fir","code":2}],"work":[{{Ash}},{{Elm}}]}""",
            _key.Update<User<List<Address>>>(user => new([Edit(user.Home![1])], [NewAddress, user.Home[0]])));

        _key.Store($$"""{"a":{{Elm}},"b":{{Oak}}}""");
        Assert.Equal(
            $$"""{"b":{{Elm}},"c":{{Oak}}}""",
            _key.Update<Dictionary<string, Address>>(all => new() { ["b"] = all["a"], ["c"] = all["b"] }));
    }

    [Fact]
    public void A_copy_inside_a_list_element_that_was_read_is_refused()
    {
        _key.Store($$"""[{"address":{{Elm}}}]""");

        AssertRefused("$[].address.code", () => _key.Update<Shop[]>(shops =>
        {
            shops[0].Address = NewAddress;
            return shops;
        }));
    }

    [Fact]
    public void A_struct_keeps_them_only_while_it_is_unchanged()
    {
        _key.Store(Json(Elm, Oak));
        Assert.Equal(Json(Oak, Elm), _key.Update<User<Spot>>(user => new(user.Work, user.Home)));
        AssertRefused("$.home.code", () => _key.Update<User<Spot>>(user => user with { Home = new("Ash") }));

        const string OtherElm = """{"street":"Elm","code":3}""";
        _key.Store($"[{Oak},{Elm},{OtherElm}]");
        Assert.Equal($"[{Ash},{Oak},{Elm},{OtherElm}]", _key.Update<Spot[]>(spots => [new("Ash"), .. spots]));
        Assert.Equal($"[{Elm},{OtherElm}]", _key.Update<Spot[]>(spots => spots[2..]));
    }

    [Fact]
    public void A_list_that_is_reordered_while_it_is_read_keeps_them()
    {
        _key.Store($$"""{"addresses":[{{Oak}},{{Elm}}]}""");

        Assert.Equal(
            $$"""{"addresses":[{{Ash}},{{Elm}},{{Oak}}]}""",
            _key.Update<Route>(route => new() { Addresses = [.. route.Addresses, NewAddress] }));
    }

    [Fact]
    public void Siblings_must_still_agree_on_them()
    {
        _key.Store(Json(Elm, "null"), Json("""{"street":"Elm","code":2}""", "null"));
        AssertRefused("$.home.code", () => _key.Update<User<Address>>(user => user));

        _key.Store(Json(Elm, "null"), Json(Elm, Oak));
        Assert.Equal(
            Json(Oak, Elm), _key.Update<User<Address>>(user => user, merge: all => new(all[1].Work, all[0].Home)));
    }

    public void Dispose() => _key.Dispose();

    private static string Json(string home, string work) => $$"""{"home":{{home}},"work":{{work}}}""";

    private static Address Edit(Address address)
    {
        address.Street = "Fir";
        return address;
    }

    private string Update(string home, string work, Func<User<Address>, User<Address>> change)
    {
        _key.Store(Json(home, work));
        return _key.Update(change);
    }

    private void AssertRefused(string path, Action update)
    {
        var writes = _key.WriteCount;
        var message = Assert.ThrowsAny<JsonException>(update).Message;
        Assert.Contains($"{path},", message, StringComparison.Ordinal);
        Assert.Contains("[JsonExtensionData]", message, StringComparison.Ordinal);
        Assert.Contains("DiscardUnknownProperties", message, StringComparison.Ordinal);
        Assert.Equal(writes, _key.WriteCount);
    }

    private sealed record Address
    {
        public string? Street { get; set; }
    }

    private readonly record struct Spot(string Street);

    private sealed record User<T>(T? Home, T? Work);

    private sealed class Shop
    {
        public Address? Address { get; set; }
    }

    private sealed class Route
    {
        public List<Address> Addresses
        {
            get;
            set => field = [.. value.OrderBy(address => address.Street, StringComparer.Ordinal)];
        } = [];
    }
}
