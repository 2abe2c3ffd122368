namespace DynamoKv.Tests.Storage;

/// <summary>Creates keys and sibling sets for storage tests.</summary>
internal static class TestRows
{
    public static readonly NodeId NodeA = new("node-a");
    public static readonly NodeId NodeB = new("node-b");

    public static Key ToKey(string text) => Key.Of(text);

    public static SiblingSet CreateValue(string text, long counter = 1) =>
        SiblingSet.Of([CreateSibling(text, counter, isTombstone: false)]);

    public static SiblingSet CreateTombstone(long counter = 1) => SiblingSet.Of([CreateSibling("", counter, isTombstone: true)]);

    public static SiblingSet CreateSiblings(params string[] values) =>
        SiblingSet.Of(values.Select((value, index) => CreateSibling(value, index + 1, isTombstone: false)));

    private static Sibling CreateSibling(string text, long counter, bool isTombstone) => new(
        new Dot(new VersionActor(NodeA, 1), counter),
        VectorClock.Empty,
        Encoding.UTF8.GetBytes(text),
        WriteContent.TextContentType,
        Instant.Zero,
        isTombstone);
}
