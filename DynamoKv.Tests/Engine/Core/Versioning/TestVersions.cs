using CsCheck;

namespace DynamoKv.Tests.Versioning;

/// <summary>
/// Provides generators and factory methods for vector clocks, dots and sibling sets. The notation "A/1:3" means the
/// third write by the first incarnation of node A.
/// </summary>
internal static class TestVersions
{
    private const long MicrosecondsPerSecond = 1_000_000;

    private static readonly string[] NodeNames = ["A", "B", "C", "a-long-node-name"];

    private static readonly Gen<long> CounterGenerator = Gen.OneOf(Gen.Long[1, 5], Gen.Long[1, 300], Gen.Long[1, long.MaxValue]);

    private static readonly Gen<Instant> TimestampGenerator =
        Gen.OneOf(Gen.Const(0L), Gen.Long[0, 5], Gen.Long).Select(microseconds => new Instant(microseconds));

    private static readonly Gen<string> ContentTypeGenerator = Gen.OneOf(
        Gen.Const(WriteContent.TextContentType), Gen.Const(""), Gen.Const("image/png"),
        Gen.String[Gen.Char[' ', '~'], 0, 40]);

    private static readonly Gen<string> MetadataGenerator = Gen.Frequency(
        (3, Gen.Const("")), (1, Gen.String[Gen.Char['\u0001', '\ud7ff'], 1, 20]));

    /// <summary>Draws from a small set of actors so that random clocks and versions overlap.</summary>
    public static readonly Gen<VersionActor> ActorGenerator =
        Gen.Select(Gen.Int[0, NodeNames.Length - 1], Gen.Long[0, 2], (node, incarnation) => CreateActor(NodeNames[node], incarnation));

    /// <summary>Generates vector clocks with small counters and no timestamps.</summary>
    public static readonly Gen<VectorClock> SmallClockGenerator = Gen.Dictionary(ActorGenerator, Gen.Long[1, 4])[0, 6].Select(CreateClock);

    /// <summary>Generates vector clocks with arbitrary counters and timestamps.</summary>
    public static readonly Gen<VectorClock> ClockGenerator =
        Gen.Dictionary(ActorGenerator, Gen.Select(CounterGenerator, TimestampGenerator))[0, 6].Select(pairs =>
            VectorClock.Of(pairs.Select(pair => new ClockEntry(pair.Key, pair.Value.Item1, pair.Value.Item2))));

    /// <summary>Generates arbitrary siblings, including many that no real history could produce.</summary>
    public static readonly Gen<Sibling> SiblingGenerator = Gen.Select(
        Gen.Select(ActorGenerator, CounterGenerator), ClockGenerator, Gen.Byte.Array[0, 40], Gen.Select(ContentTypeGenerator, MetadataGenerator), TimestampGenerator, Gen.Bool,
        (dot, past, value, kind, time, isTombstone) =>
            new Sibling(new Dot(dot.Item1, dot.Item2), past, value, kind.Item1, time, isTombstone) { Metadata = kind.Item2 });

    /// <summary>Generates arbitrary sibling sets for testing serialization properties.</summary>
    public static readonly Gen<SiblingSet> SiblingSetGenerator = SiblingGenerator.Array[0, 6].Select(SiblingSet.Of);

    public static VersionActor CreateActor(string node, long incarnation = 1) => new(new NodeId(node), incarnation);

    public static Dot CreateDot(string node, long counter, long incarnation = 1) => new(CreateActor(node, incarnation), counter);

    public static Instant AtSecond(long seconds) => new(seconds * MicrosecondsPerSecond);

    public static VectorClock CreateClock(params (string Node, long Counter)[] pairs) =>
        VectorClock.Of(pairs.Select(pair => new ClockEntry(CreateActor(pair.Node), pair.Counter)));

    public static VectorClock CreateClock(IEnumerable<KeyValuePair<VersionActor, long>> pairs) =>
        VectorClock.Of(pairs.Select(pair => new ClockEntry(pair.Key, pair.Value)));

    public static SiblingSet Put(
        this VersionRules rules, SiblingSet current, VectorClock? context, Dot dot, Instant now = default) =>
        rules.Put(current, context, WriteContent.Text(dot.ToString()), isTombstone: false, dot, now);

    public static SiblingSet Delete(
        this VersionRules rules, SiblingSet current, VectorClock? context, Dot dot, Instant now = default) =>
        rules.Put(current, context, WriteContent.None, isTombstone: true, dot, now);

    public static string[] GetTextValues(this SiblingSet set) => [.. set.Siblings.Select(sibling => sibling.ValueAsText())];
}
