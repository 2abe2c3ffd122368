// Checks the stored JSON against docs/reference/mergeable-types.md, and the limits of each type.
using DynamoKv.Client.Mergeable;

namespace DynamoKv.Tests.Client.Mergeable;

public sealed class MergeableFormatTests
{
    [Fact]
    public void The_documented_counters_merge_as_shown() =>
        Assert.Equal(7, MergeExample("pn-counter/1", PnCounter.FromJson).Value);

    [Fact]
    public void The_documented_sets_merge_as_shown() =>
        Assert.Equal("eggs ham", string.Join(' ', MergeExample("or-set/1", ObservedRemoveSet.FromJson).Elements));

    [Fact]
    public void The_documented_registers_merge_as_shown() => Assert.Equal(
        "dark",
        MergeExample("lww-register/1", json => LastWriteWinsRegister<Dictionary<string, string>>.FromJson(json))
            .Value!["theme"]);

    [Theory]
    [InlineData("")]
    [InlineData("7")]
    [InlineData("""{"type":"pn-counter/2","increments":{},"decrements":{}}""")]
    [InlineData("""{"type":"pn-counter/1","increments":{}}""")]
    [InlineData("""{"type":"pn-counter/1","increments":{},"decrements":{},"note":1}""")]
    [InlineData("""{"type":"pn-counter/1","increments":[],"decrements":{}}""")]
    [InlineData("""{"type":"pn-counter/1","increments":{"a":1},"decrements":{}}""")]
    [InlineData("""{"type":"pn-counter/1","increments":{"a":"-1"},"decrements":{}}""")]
    [InlineData("""{"type":"pn-counter/1","increments":{"a":"9223372036854775808"},"decrements":{}}""")]
    [InlineData("""{"type":"pn-counter/1","increments":{"a":"2","a":"1"},"decrements":{}}""")]
    [InlineData("""{"type":"pn-counter/1","increments":{"a b":"1"},"decrements":{}}""")]
    public void An_invalid_counter_is_rejected(string json) =>
        Assert.Throws<InvalidDataException>(() => PnCounter.FromJson(new BinaryData(json)));

    [Theory]
    [InlineData("""{"type":"or-set/1","seen":{},"elements":{"x":{}}}""")]
    [InlineData("""{"type":"or-set/1","seen":{"a":"1"},"elements":{"x":{"a":"2"}}}""")]
    [InlineData("""{"type":"or-set/1","seen":{"a":"1"},"elements":{"\ud800":{"a":"1"}}}""")]
    public void An_invalid_set_is_rejected(string json) =>
        Assert.Throws<InvalidDataException>(() => ObservedRemoveSet.FromJson(new BinaryData(json)));

    [Theory]
    [InlineData("""{"type":"lww-register/1","timestamp":"1","actor":"a","value":"text"}""")]
    [InlineData("""{"type":"lww-register/1","timestamp":"1","actor":null,"value":1}""")]
    [InlineData("""{"type":"lww-register/1","timestamp":"0","actor":"a","value":1}""")]
    public void An_invalid_register_is_rejected(string json) =>
        Assert.Throws<InvalidDataException>(() => LastWriteWinsRegister<int>.FromJson(new BinaryData(json)));

    [Fact]
    public void Actors_in_any_order_are_read_and_zeros_are_dropped() => Assert.Equal(
        """{"type":"pn-counter/1","increments":{"B":"3","a":"2","c":"1"},"decrements":{}}""",
        PnCounter.FromJson(new BinaryData(
                """{"type":"pn-counter/1","increments":{"c":"1","z":"0","a":"1","B":"3"},"decrements":{"a":"0"}}"""))
            .Add("a", 1).ToJson().ToString());

    [Fact]
    public void A_register_timestamp_is_in_Unix_microseconds() => Assert.Equal(
        """{"type":"lww-register/1","timestamp":"2000000","actor":"a","value":7}""",
        new LastWriteWinsRegister<int>().Set("a", 7, DateTimeOffset.FromUnixTimeSeconds(2)).ToJson().ToString());

    [Fact]
    public void A_counter_reports_a_concurrent_overflow_and_can_recover()
    {
        var merged = PnCounter.Empty.Add("a", long.MaxValue).Merge(PnCounter.Empty.Add("b", 2));

        Assert.Throws<OverflowException>(() => merged.Value);
        Assert.Equal(long.MaxValue, merged.Add("b", -1).Add("b", -1).Value);
    }

    [Fact]
    public void An_actor_total_cannot_overflow() =>
        Assert.Throws<OverflowException>(() => PnCounter.Empty.Add("a", long.MaxValue).Add("a", -5).Add("a", 1));

    [Fact]
    public void An_element_with_an_unpaired_surrogate_is_rejected() =>
        Assert.Throws<ArgumentException>(() => ObservedRemoveSet.Empty.Add("a", "x\ud800"));

    private static T MergeExample<T>(string type, Func<BinaryData, T> parse)
        where T : IMergeableState<T>
    {
        var lines = File.ReadLines(Repository.GetPath("docs/reference/mergeable-types.md"))
            .Where(line => line.StartsWith($"{{\"type\":\"{type}\"", StringComparison.Ordinal))
            .ToArray();
        Assert.Equal(3, lines.Length);

        var merged = parse(new BinaryData(lines[0])).Merge(parse(new BinaryData(lines[1])));

        Assert.Equal(lines[2], merged.ToJson().ToString());
        return merged;
    }
}
