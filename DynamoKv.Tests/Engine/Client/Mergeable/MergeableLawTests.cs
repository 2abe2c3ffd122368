// Checks the merge laws on states that three actors can reach by changing their copies and merging each other's.
using System.Text.Json;
using System.Text.Json.Nodes;
using CsCheck;
using DynamoKv.Client.Mergeable;

namespace DynamoKv.Tests.Client.Mergeable;

public sealed class MergeableLawTests
{
    private const int Cases = 500;

    private static readonly string[] Actors = ["a", "b", "c"];
    private static readonly string[] Items = ["milk", "", "é\"\n😀"];

    private static Gen<ObservedRemoveSet[]> ReachableSets => Reachable(
        ObservedRemoveSet.Empty, (set, actor, n) => n < 3 ? set.Add(actor, Items[n]) : set.Remove(Items[n - 3]));

    [Fact]
    public void Counter_merge_is_commutative_associative_and_idempotent() =>
        Reachable(PnCounter.Empty, (counter, actor, n) => counter.Add(actor, (n - 2) * ((1L << 53) + 1)))
            .ForAll(states => AssertLaws(states, PnCounter.FromJson), iter: Cases);

    [Fact]
    public void Set_merge_is_commutative_associative_and_idempotent() =>
        ReachableSets.ForAll(states => AssertLaws(states, ObservedRemoveSet.FromJson), iter: Cases);

    [Fact]
    public void A_merged_set_has_the_dots_that_both_sets_have_or_that_one_has_not_seen() =>
        ReachableSets
            .ForAll(
                states => Assert.Equal(
                    ListSurvivors(states[0], states[1]).Union(ListSurvivors(states[1], states[0])).ToHashSet(),
                    ListDots(states[0].Merge(states[1])).ToHashSet()),
                iter: Cases);

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_parsed_set_does_not_depend_on_the_remembered_set_or_the_order_of_its_elements(bool isReversed) =>
        ReachableSets
            .ForAll(
                states =>
                {
                    var json = isReversed ? ReverseElements(states[0].ToJson()) : states[0].ToJson();
                    Assert.Equal(
                        states[0].ToJson().ToString(), ObservedRemoveSet.FromJson(json, states[1]).ToJson().ToString());
                },
                iter: Cases);

    [Fact]
    public void Register_merge_is_commutative_associative_and_idempotent() =>
        Reachable(
                new LastWriteWinsRegister<int>(),
                (register, actor, n) => register.Set(actor, n, DateTimeOffset.UnixEpoch.AddSeconds(n % 2)))
            .ForAll(states => AssertLaws(states, json => LastWriteWinsRegister<int>.FromJson(json)), iter: Cases);

    private static BinaryData ReverseElements(BinaryData set)
    {
        var root = JsonNode.Parse(set.ToString())!;
        root["elements"] = new JsonObject(root["elements"]!.AsObject().Reverse()
            .Select(element => KeyValuePair.Create(element.Key, element.Value?.DeepClone())));
        return BinaryData.FromString(root.ToJsonString());
    }

    private static IEnumerable<(string Element, string Actor, long Number)> ListDots(ObservedRemoveSet set) =>
        from element in JsonElement.Parse(set.ToJson().ToString()).GetProperty("elements").EnumerateObject()
        from dot in element.Value.EnumerateObject()
        select (element.Name, dot.Name, MergeableJson.ReadNumber(dot.Value));

    private static IEnumerable<(string, string, long)> ListSurvivors(ObservedRemoveSet set, ObservedRemoveSet other)
    {
        var seen = JsonElement.Parse(other.ToJson().ToString()).GetProperty("seen");
        return ListDots(set).Where(dot => ListDots(other).Contains(dot)
            || !seen.TryGetProperty(dot.Actor, out var last) || dot.Number > MergeableJson.ReadNumber(last));
    }

    private static Gen<T[]> Reachable<T>(T empty, Func<T, string, int, T> change)
        where T : IMergeableState<T>
    {
        var step = Gen.Select(Gen.Int[0, 2], Gen.Bool, Gen.Int[0, 5], Gen.Int[0, 999]);
        return Gen.Select(step.Array[0, 30], Gen.Int[0, 999].Array[3], (steps, picks) =>
        {
            T[] copies = [empty, empty, empty];
            List<T> history = [empty];
            foreach (var (actor, isChange, argument, source) in steps)
            {
                copies[actor] = isChange
                    ? change(copies[actor], Actors[actor], argument)
                    : copies[actor].Merge(history[source % history.Count]);
                history.Add(copies[actor]);
            }

            return picks.Select(pick => history[pick % history.Count]).ToArray();
        });
    }

    private static void AssertLaws<T>(T[] states, Func<BinaryData, T> parse)
        where T : IMergeableState<T>
    {
        var (a, b, c) = (states[0], states[1], states[2]);
        AssertSameState(a.Merge(b), b.Merge(a));
        AssertSameState(a.Merge(b).Merge(c), a.Merge(b.Merge(c)));
        AssertSameState(a, a.Merge(a));
        AssertSameState(a.Merge(b), a.Merge(b).Merge(b));
        AssertSameState(a.Merge(b), parse(a.ToJson()).Merge(parse(b.ToJson())));

        static void AssertSameState(T left, T right) =>
            Assert.Equal(left.ToJson().ToString(), right.ToJson().ToString());
    }
}
