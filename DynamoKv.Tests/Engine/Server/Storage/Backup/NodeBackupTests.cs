// Tests node backup and restore, including the guarantee that dots are never reused.
using DynamoKv.Engine.Storage.Backup;
using DynamoKv.Engine.Storage.Sqlite;
using static DynamoKv.Tests.Storage.TestRows;

namespace DynamoKv.Tests.Storage.Backup;

public sealed class NodeBackupTests : IDisposable
{
    private static readonly VersionRules Rules = VersionRules.For(VersionMode.Dotted);

    private readonly MemoryStoreFactory _storeFactory = new();

    public void Dispose() => _storeFactory.Dispose();

    [Fact]
    public void Backup_of_a_memory_store_restores_every_row_into_a_sqlite_store()
    {
        using var folder = new TemporaryFolder();
        using var files = new SqliteStoreFactory(folder.Path);
        WriteRows(600);
        var lines = CreateBackup();
        Assert.Equal(602, lines.Count);
        Assert.Equal(600, TestBackups.Restore(files, NodeA, lines, Rules).Rows);
        using var restored = files.Open(NodeA);
        using var source = _storeFactory.Open(NodeA);
        Assert.Equal(source.Scan(null, 1_000), restored.Scan(null, 1_000));
        Assert.Equal(lines[1..^1], CreateBackup(restored)[1..^1]);
    }

    [Fact]
    public void Restore_keeps_existing_versions_that_are_newer()
    {
        WriteRows(2);
        var lines = CreateBackup();
        var newer = Rules.Put(CreateValue("value-0"), null, WriteContent.Text("newer"), false, new Dot(new VersionActor(NodeB, 1), 1), default);
        ModifyStore(store =>
        {
            store.Write(ToKey("key-0000"), newer);
            store.Write(ToKey("key-0001"), SiblingSet.Empty);
            store.Write(ToKey("other"), CreateValue("other"));
        });
        TestBackups.Restore(_storeFactory, NodeA, lines, Rules);
        using var store = _storeFactory.Open(NodeA);
        Assert.Equal(newer, store.Read(ToKey("key-0000")).Versions);
        Assert.Equal(CreateValue("value-1"), store.Read(ToKey("key-0001")).Versions);
        Assert.Equal(CreateValue("other"), store.Read(ToKey("other")).Versions);
    }

    [Fact]
    public void Backup_of_an_empty_node_restores_zero_rows() =>
        Assert.Equal(0, TestBackups.Restore(_storeFactory, NodeA, CreateBackup(), Rules).Rows);

    [Fact]
    public void Restore_sets_an_incarnation_higher_than_any_in_the_backup_or_on_disk()
    {
        ModifyStore(store =>
        {
            store.BeginIncarnation(7);
            store.Write(ToKey("cart"), SiblingSet.Of([new Sibling(
                new Dot(new VersionActor(NodeB, 90), 1), VectorClock.Of([new ClockEntry(new VersionActor(NodeA, 12), 3)]),
                ReadOnlyMemory<byte>.Empty, "", default, isTombstone: false)]));
        });
        var lines = CreateBackup();
        _storeFactory.Erase(NodeA);
        TestBackups.Restore(_storeFactory, NodeA, lines, Rules);
        using (var store = _storeFactory.Open(NodeA))
        {
            Assert.Equal(13, store.Incarnation);
        }

        ModifyStore(store => store.BeginIncarnation(50));
        TestBackups.Restore(_storeFactory, NodeA, lines, Rules);
        using var reopened = _storeFactory.Open(NodeA);
        Assert.Equal(51, reopened.Incarnation);
    }

    [Fact]
    public void Node_restored_from_an_old_backup_does_not_reuse_dots()
    {
        var (first, lines) = WriteBeforeAndAfterBackup();
        _storeFactory.Erase(NodeA);
        TestBackups.Restore(_storeFactory, NodeA, lines, Rules);
        var second = RunIncarnation(WriteOnce);
        Assert.True(second.Actor.Incarnation > first.Actor.Incarnation, $"{second} after {first}");
    }

    [Theory]
    [InlineData(59, 2, true)] // The grace period has not passed, so any tombstones still exist.
    [InlineData(60, 2, false)]
    [InlineData(60, 0, true)] // The disk still has every row, so no value can be resurrected.
    public void Old_backup_is_rejected_if_it_could_resurrect_deleted_values(int minutes, int reapedRows, bool isRestored)
    {
        WriteRows(3);
        var lines = CreateBackup(createdAt: new Instant(1_000_000));
        ModifyStore(store =>
        {
            for (var row = 0; row < reapedRows; row++)
            {
                store.Write(ToKey($"key-{row:D4}"), SiblingSet.Empty);
            }
        });
        var now = new Instant(1_000_000) + TimeSpan.FromMinutes(minutes);
        var terms = new RestoreTerms(now, TimeSpan.FromHours(1), DeletedKeysMayReturn: false);

        var report = TestBackups.Restore(_storeFactory, NodeA, lines, Rules, terms);

        Assert.Equal(new RestoreReport(isRestored, 3, reapedRows, WasEmpty: false, TimeSpan.FromMinutes(minutes), false), report);
        Assert.Equal(isRestored ? 3 : 3 - reapedRows, CountStoredRows());
        Assert.True(TestBackups.Restore(_storeFactory, NodeA, lines, Rules, terms with { DeletedKeysMayReturn = true }).IsRestored);
        Assert.Equal(3, CountStoredRows());
    }

    [Theory]
    [InlineData(4, true)]
    [InlineData(5, false)]
    public void Backup_is_rejected_if_newer_tombstones_have_been_reaped(int deletedAt, bool isRestored)
    {
        WriteRows(3);
        var lines = CreateBackup(createdAt: new Instant(5_000_000));
        ModifyStore(store =>
        {
            ReapWatermark.Advance(store, new Instant(deletedAt * 1_000_000));
            ReapWatermark.Advance(store, Instant.Zero);
            store.Write(ToKey("key-0000"), SiblingSet.Empty);
        });
        var terms = new RestoreTerms(new Instant(6_000_000), TimeSpan.FromHours(1), DeletedKeysMayReturn: false);

        var report = TestBackups.Restore(_storeFactory, NodeA, lines, Rules, terms);

        Assert.Equal((isRestored, !isRestored), (report.IsRestored, report.HasForgotten));
    }

    [Fact]
    public void Tombstoned_keys_and_expired_values_do_not_count_as_resurrected()
    {
        ModifyStore(store =>
        {
            store.Write(ToKey("deleted"), CreateValue("v"));
            store.Write(ToKey("expired"), SiblingSet.Of([new Sibling(
                new Dot(new VersionActor(NodeA, 1), 2), VectorClock.Empty, "v"u8.ToArray(), "", default, isTombstone: false) { ExpiresAt = new Instant(5) }]));
        });
        var lines = CreateBackup(createdAt: Instant.Zero);
        ModifyStore(store =>
        {
            store.Write(ToKey("deleted"), Rules.Put(CreateValue("v"), null, WriteContent.None, isTombstone: true, new Dot(new VersionActor(NodeA, 1), 3), default));
            store.Write(ToKey("expired"), SiblingSet.Empty);
        });

        var terms = new RestoreTerms(new Instant(10), TimeSpan.Zero, DeletedKeysMayReturn: false);
        var report = TestBackups.Restore(_storeFactory, NodeA, lines, Rules, terms);

        Assert.Equal((true, 0), (report.IsRestored, report.Returning));
    }

    [Fact]
    public void Restoring_an_undated_backup_warns_about_resurrected_keys()
    {
        WriteRows(3);
        var lines = CreateBackup();
        Assert.DoesNotContain("timestamp", lines[0], StringComparison.Ordinal);
        _storeFactory.Erase(NodeA);

        var terms = new RestoreTerms(new Instant(long.MaxValue), TimeSpan.Zero, DeletedKeysMayReturn: false);
        var report = TestBackups.Restore(_storeFactory, NodeA, lines, Rules, terms);

        Assert.Equal(new RestoreReport(true, 3, 3, WasEmpty: true, Age: null, HasForgotten: false), report);
    }

    [Theory]
    [InlineData(0, "{\"dynamokv_backup\":2,\"node\":\"node-a\",\"incarnation\":0,\"keys\":3}", 1, "format version 2")]
    [InlineData(0, "{\"dynamokv_backup\":1,\"node\":\"node-b\",\"incarnation\":0,\"keys\":3}", 1, "'node-b', not 'node-a'")]
    [InlineData(0, "{\"colour\":1}", 1, "header does not identify")]
    [InlineData(0, "{\"dynamokv_backup\":1,\"node\":\"node-a\",\"incarnation\":-1,\"keys\":3}", 1, "'incarnation'")]
    [InlineData(0, "{\"dynamokv_backup\":1,\"node\":\"node-a\",\"incarnation\":0,\"keys\":3,\"timestamp\":\"now\"}", 1, "'timestamp'")]
    [InlineData(1, "garbage", 2, "not valid JSON")]
    [InlineData(1, "[]", 2, "not a JSON object")]
    [InlineData(2, "{\"key\":\"\",\"versions\":\"\",\"checksum\":\"\"}", 3, "The key is empty")]
    [InlineData(2, "{\"key\":\"a\",\"versions\":\"\",\"checksum\":\"\"}", 3, "'a' is out of order")]
    [InlineData(2, "{\"key\":\"\\ud800\",\"versions\":\"\",\"checksum\":\"\"}", 3, "field 'key'")]
    [InlineData(2, "{\"key\":\"zz\",\"versions\":\"?\",\"checksum\":\"\"}", 3, "Base64")]
    [InlineData(2, "{\"key\":\"zz\",\"versions\":\"AQA=\",\"checksum\":\"0000000000000000\"}", 3, "checksum mismatch")]
    [InlineData(2, "{\"key\":\"zz\",\"versions\":\"\\ud800\",\"checksum\":\"\"}", 3, "Base64")]
    [InlineData(2, "{\"checksum\":7,\"versions\":\"AQA=\",\"key\":\"zz\"}", 3, "field 'checksum'")]
    [InlineData(2, "{\"other\":{\"key\":\"zz\",\"rows\":1},\"key\":[\"zz\"]}", 3, "field 'key'")]
    [InlineData(2, "{\"key\":\"zz\",\"versions\":\"AQA=\"", 3, "not valid JSON")]
    [InlineData(2, "{\"key\":\"zz\"}{}", 3, "not valid JSON")]
    [InlineData(4, "{\"rows\":2,\"digest\":\"\"}", 5, "2 rows, but the backup contains 3")]
    [InlineData(4, "{\"rows\":3,\"digest\":\"00\"}", 5, "digest does not match")]
    public void Corrupted_backup_is_rejected_with_the_line_number(int index, string line, long number, string reason)
    {
        WriteRows(3);
        var lines = CreateBackup();
        lines[index] = line;
        AssertRestoreRejected(lines, number, reason);
    }

    [Fact]
    public void Rejects_a_backup_truncated_at_any_line()
    {
        WriteRows(3);
        var lines = CreateBackup();
        for (var length = 0; length < lines.Count; length++)
        {
            AssertRestoreRejected(lines[..length], length + 1, "truncated");
        }
    }

    [Fact]
    public void Rejects_a_backup_with_a_missing_row_or_data_after_the_footer()
    {
        WriteRows(3);
        var lines = CreateBackup();
        AssertRestoreRejected([.. lines[..2], .. lines[3..]], 4, "3 rows, but the backup contains 2");
        AssertRestoreRejected([.. lines, lines[1]], 6, "after the backup's footer");
    }

    [Fact]
    public void Restore_is_rejected_while_the_node_is_running()
    {
        var lines = CreateBackup();
        using var open = _storeFactory.Open(NodeA);
        Assert.Throws<StoreRefusedException>(() => TestBackups.Restore(_storeFactory, NodeA, lines, Rules));
    }

    private static void AssertRestoreRejected(List<string> lines, long number, string reason)
    {
        using var disks = new MemoryStoreFactory();
        var refusal = Assert.Throws<BackupRefusedException>(() => TestBackups.Restore(disks, NodeA, lines, Rules));
        Assert.Equal(number, refusal.Line);
        Assert.Contains(reason, refusal.Message, StringComparison.Ordinal);
        using var store = disks.Open(NodeA);
        Assert.Equal((default, 0), (store.Statistics, store.Incarnation));
    }

    private void WriteRows(int rows) => ModifyStore(store =>
    {
        for (var i = 0; i < rows; i++)
        {
            store.Write(ToKey($"key-{i:D4}"), CreateValue($"value-{i}"));
        }
    });

    private void ModifyStore(Action<IReplicaStore> change)
    {
        using var store = _storeFactory.Open(NodeA);
        change(store);
        store.Commit();
    }

    private List<string> CreateBackup(Instant? createdAt = null)
    {
        using var store = _storeFactory.Open(NodeA);
        return CreateBackup(store, createdAt);
    }

    private static List<string> CreateBackup(IReplicaStore store, Instant? createdAt = null)
    {
        List<string> lines = [];
        TestBackups.Write(store, lines.Add, createdAt);
        return lines;
    }

    private long CountStoredRows()
    {
        using var store = _storeFactory.Open(NodeA);
        return store.Statistics.Keys;
    }

    private (Dot Forgotten, List<string> Lines) WriteBeforeAndAfterBackup()
    {
        RunIncarnation(WriteOnce);
        var lines = CreateBackup();
        return (RunIncarnation(WriteOnce), lines); // A later incarnation makes a write that is not in the backup.
    }

    /// <summary>
    /// Starts the node at time zero, so that only the stored incarnation number distinguishes this start from earlier
    /// starts.
    /// </summary>
    private Dot RunIncarnation(Func<DynamoNode, Dot> action)
    {
        using var store = _storeFactory.Open(NodeA);
        var ring = HashRing.Build([new RingMember(NodeA, 8)], new RingOptions());
        var options = new NodeOptions { Quorum = new(1, 1, 1) };
        var node = new DynamoNode(NodeA, options, new RingFactory(ring), store, new DeterministicRandom(1));
        node.Step(NodeInput.Started, Instant.Zero, new Outbox(isTracing: false));
        var dot = action(node);
        store.Commit();
        return dot;
    }

    private static Dot WriteOnce(DynamoNode node)
    {
        var outbox = new Outbox(isTracing: false);
        var put = new ClientRequest.Put(
            new OperationId(NodeA, 1), ToKey("cart"), RequestOptions.None, WriteContent.Text("milk"), null, OnlyIfAbsent: false);
        node.Step(NodeInput.RequestReceived(put), Instant.Zero, outbox);
        return Assert.IsType<ClientResponse.Written>(Assert.Single(outbox.Responses)).Dot;
    }
}
