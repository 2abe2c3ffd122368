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

        var request = SourceDeleteRules.CreateDelete(DeletedLine, read.Versions, read.Context);
        var delete = cluster.Deliver().Submit(via, request);

        Assert.Equal(writes, cluster.Deliver().Responses[delete] is ClientResponse.Changed);
        Assert.All(
            cluster.GetReplicas(CartKey),
            replica => Assert.Equal(writes, cluster.GetStoredVersions(replica, CartKey).HasLiveValue));
    }

    [Theory]
    [InlineData("copy", 3, "KeepUnrecorded")]
    [InlineData("copy client", 3, "KeepUnrecorded")]
    [InlineData("copy", 2, "Keep")]
    [InlineData("client", 3, "Keep")]
    [InlineData("handwritten", 3, "Keep")]
    [InlineData("undone", 3, "Keep")]
    [InlineData("tombstone", 3, "Absent")]
    public void Only_a_copy_from_before_a_reaped_delete_is_reported(string versions, int reapedUntil, string expected)
    {
        var line = new ImportLine(Key.Of(CartKey), []) { ExportedAt = reapedUntil };
        var stored = SiblingSet.Of(versions.Split(' ').Select(CreateVersion));

        Assert.Equal(expected, new SourceDeleteRules(MayDelete: true).Decide(line, stored).ToString());
    }

    // The copy is the source's write 4. The backup with the delete is from the time 20. The target acts at 100.
    [Theory]
    [InlineData("import's delete", 7, 25, 30, "Newer")]
    [InlineData("import's delete", 7, 1, 30, "Newer")] // An undo in the source keeps the value's write time.
    [InlineData("import's delete", 5, 10, 15, "Deleted")]
    [InlineData("import's delete", 4, 1, 30, "Deleted")]
    [InlineData("expiry", 5, 10, 15, "Newer")]
    [InlineData("expiry", 4, 1, 30, "Deleted")]
    [InlineData("client's delete", 7, 25, 30, "Deleted")]
    public void Only_a_clients_delete_blocks_a_newer_version_of_the_source(
        string removal, int counter, int writtenAt, int exportedAt, string expected)
    {
        var now = Instant.After(TimeSpan.FromSeconds(100));
        var content = Import(CreateDot("source", 4)) with { TimeToLive = TimeSpan.FromSeconds(1) };
        var copy = SiblingSet.Of([Sibling.Create(CreateDot("target", 1), VectorClock.Empty, content, false, now)]);
        var delete = SourceDeleteRules.CreateDelete(
            DeletedLine with { ExportedAt = 20 }, copy, new(copy.Context, null));
        var tombstone = WriteContent.Text("") with { Metadata = removal == "import's delete" ? delete.Metadata : "" };
        var stored = removal == "expiry"
            ? copy.AsOf(now + TimeSpan.FromSeconds(1))
            : SiblingSet.Of([Sibling.Create(CreateDot("target", 2), copy.Context, tombstone, isTombstone: true, now)]);
        var dot = CreateDot("source", counter);
        var version = new ImportedVersion(WriteContent.Text("v"), ExpiresAt: null)
        {
            WrittenAt = writtenAt,
            CurrentAt = exportedAt,
            Dot = dot,
        };
        var line = DeletedLine with { Versions = [version], Context = new(VectorClock.Empty.Including(dot), null) };

        Assert.Equal(expected, ImportComparison.Compare(line, version, stored, new ImportClock(now)).ToString());
    }

    [Fact]
    public void Every_replica_stores_the_origin_of_a_forwarded_delete()
    {
        using var cluster = new TestCluster();
        var request = SourceDeleteRules.CreateDelete(
            DeletedLine with { ExportedAt = 20 }, SiblingSet.Empty, new(VectorClock.Empty, null));

        cluster.Submit(cluster.GetNonReplica(CartKey), request);
        cluster.Deliver();

        Assert.All(cluster.GetReplicas(CartKey), replica => Assert.Equal(
            20, ImportOrigin.Read(Assert.Single(cluster.GetStoredVersions(replica, CartKey).Siblings))?.CurrentAt));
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
