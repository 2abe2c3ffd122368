using DynamoKv.Engine.DataApi;

namespace DynamoKv.Tests.Node.Writes;

/// <summary>Tests which keys an import deletes, and that it never deletes a client's write.</summary>
public sealed class SourceDeleteRulesTests
{
    private const string CartKey = "cart";

    // The source has deleted its writes up to the fifth.
    private static readonly ImportLine DeletedLine = new(Key.Of(CartKey), [])
    {
        Context = new CausalContext(VectorClock.Empty.Including(CreateDot("source", 5)), null),
    };

    [Theory]
    [InlineData("copy", true, "Delete")]
    [InlineData("copy tombstone", true, "Delete")]
    [InlineData("copy", false, "Keep")]
    [InlineData("client", true, "Keep")]
    [InlineData("copy client", true, "Keep")]
    [InlineData("later", true, "Keep")]
    [InlineData("copy later", true, "Keep")]
    [InlineData("third-cluster", true, "Keep")]
    [InlineData("handwritten", true, "Keep")]
    [InlineData("undone", true, "Keep")]
    [InlineData("own", true, "Keep")]
    [InlineData("tombstone", true, "Absent")]
    [InlineData("", true, "Absent")]
    public void Only_superseded_unchanged_copies_are_deleted(string versions, bool mayDelete, string expected)
    {
        var stored = SiblingSet.Of(versions.Split(' ', StringSplitOptions.RemoveEmptyEntries).Select(CreateVersion));

        Assert.Equal(expected, new SourceDeleteRules(mayDelete).Decide(DeletedLine, stored).ToString());
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_write_after_the_read_stops_the_delete(bool writes)
    {
        using var cluster = new TestCluster();
        var via = cluster.NodeIds[0];
        cluster.Put(via, CartKey, "copy");
        var get = cluster.Deliver().Get(via, CartKey);
        var read = Assert.IsType<ClientResponse.Read>(cluster.Deliver().Responses[get]);
        if (writes)
        {
            cluster.Put(via, CartKey, "later");
        }

        var delete = cluster.Deliver().Submit(via, SourceDeleteRules.CreateDelete(Key.Of(CartKey), read.Context));

        Assert.Equal(writes, cluster.Deliver().Responses[delete] is ClientResponse.Changed);
        Assert.All(
            cluster.GetReplicas(CartKey),
            replica => Assert.Equal(writes, cluster.GetStoredVersions(replica, CartKey).HasLiveValue));
    }

    [Fact]
    public void The_mark_keeps_the_three_fields_that_released_nodes_parse()
    {
        var fields = Import(CreateDot("source", 4)).Metadata["DynamoKv-Import: ".Length..^1].Split(' ');

        Assert.Equal((3, 2.5), (fields.Length, double.Parse(fields[1], CultureInfo.InvariantCulture)));
    }

    private static Sibling CreateVersion(string kind, int index)
    {
        var content = kind switch
        {
            "copy" or "own" => Import(CreateDot("source", 4)),
            "undone" => Import(CreateDot("source", 4), isUndo: true),
            "later" => Import(CreateDot("source", 6)),
            "third-cluster" => Import(CreateDot("third", 4)),
            "handwritten" => Import(dot: null),
            _ => WriteContent.Text("v"),
        };
        var past = kind == "own" ? DeletedLine.Context!.Clock : VectorClock.Empty;
        return Sibling.Create(CreateDot("target", index + 1), past, content, kind == "tombstone", Instant.Zero);
    }

    private static WriteContent Import(Dot? dot, bool isUndo = false) =>
        new ImportedVersion(WriteContent.Text("v"), ExpiresAt: null) { WrittenAt = 1, CurrentAt = 2.5, Dot = dot }
            .GetContentAt(Instant.Zero, isUndo)!;

    private static Dot CreateDot(string node, int counter) => new(new VersionActor(new NodeId(node), 1), counter);
}
