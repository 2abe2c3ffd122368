// Tests that all intact commits are recovered from a truncated or corrupted write-ahead log.
using DynamoKv.Benchmarks.TornWal;
using DynamoKv.Engine.Storage.Sqlite;
using DynamoKv.Tests.Storage;
using static DynamoKv.Tests.Storage.TestRows;

namespace DynamoKv.Tests.Processes;

public sealed class SqliteWalRecoveryTests : IDisposable
{
    private const int CommitCount = 10;
    private const int BitFlipCount = 150;
    private const int RandomTruncationCount = 90;
    private const int MinRecoveryCount = 300;

    private static readonly SqliteStoreOptions Options = new() { Durability = SqliteDurability.Normal };

    private readonly TemporaryFolder _folder = new();
    private readonly DeterministicRandom _random = new(20_071_014);
    private readonly List<List<KeyValuePair<Key, SiblingSet>>> _committedStates = [];
    private readonly byte[] _database;
    private readonly WriteAheadLog _log;

    public SqliteWalRecoveryTests() => (_database, _log) = CaptureFilesAtPowerLoss();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void Recovery_restores_exactly_the_commits_that_precede_the_damage()
    {
        var recoveries = 0;
        foreach (var length in GetTruncationOffsets())
        {
            AssertRecovers(_log.Truncate(length), _log.CountCommitsWithin(length), $"cut at {length}");
            recoveries++;
        }

        foreach (var offset in GetBitFlipOffsets())
        {
            var flipped = _log.Bytes.ToArray();
            flipped[offset] ^= (byte)(1 << _random.NextInt32(8));
            AssertRecovers(flipped, _log.CountCommitsBefore(offset), $"flipped at {offset}");
            recoveries++;
        }

        Assert.InRange(recoveries, MinRecoveryCount, int.MaxValue);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    public void Acknowledged_writes_survive_a_torn_write_ahead_log(ulong seed)
    {
        var report = new TornWalTrial(_folder.Path, seed).Run(100);

        Assert.True(report.Problems.Count == 0, report.ToString());
        Assert.True(report is { Recoveries: 100, Databases: > 1, RecoveriesWithLostCommits: > 20, RecoveriesWithAllCommits: > 20 }, report.ToString());
    }

    [Fact]
    public void Captured_wal_contains_every_commit() =>
        Assert.Equal((CommitCount, CommitCount + 1), (_log.CommitCount, _committedStates.Count));

    [Fact]
    public void Store_accepts_writes_after_recovering_from_a_torn_wal()
    {
        RestoreCapturedFiles(_log.Truncate(_log.GetFrameEndOffset(_log.FrameCount - 1) - 1));
        using (var store = SqliteStoreOpener.Open(GetStoreFiles(), Options))
        {
            store.Write(ToKey("after"), CreateValue("the cut"));
            store.Commit();
        }

        using var reopened = SqliteStoreOpener.Open(GetStoreFiles(), Options);
        Assert.Equal(CreateValue("the cut"), reopened.Read(ToKey("after")).Versions);
        Assert.Equal(_committedStates[CommitCount - 1].Count + 1, reopened.Statistics.Keys);
    }

    /// <summary>
    /// Commits a series of known states and copies the files before the store closes, to simulate a power loss.
    /// </summary>
    private (byte[] Database, WriteAheadLog Log) CaptureFilesAtPowerLoss()
    {
        using var store = SqliteStoreOpener.Open(GetStoreFiles(), Options);
        _committedStates.Add([]);
        for (var commit = 1; commit <= CommitCount; commit++)
        {
            for (var write = 0; write < 6; write++)
            {
                WriteRandomRow(store, commit);
            }

            store.Write(ToKey("commit"), CreateValue($"{commit}", commit));
            store.Commit();
            _committedStates.Add([.. store.Scan(null, 1_000)]);
        }

        return (File.ReadAllBytes(GetStoreFiles().Database), new WriteAheadLog(File.ReadAllBytes(GetStoreFiles().WriteAheadLog)));
    }

    private void WriteRandomRow(SqliteReplicaStore store, int commit)
    {
        var key = ToKey($"key-{_random.NextInt32(20):D2}");
        var value = CreateValue(new string('v', _random.NextInt32(600)), commit);
        store.Write(key, _random.NextBool(0.15) ? SiblingSet.Empty : value);
    }

    private IEnumerable<int> GetTruncationOffsets()
    {
        int[] ends = [0, .. Enumerable.Range(-1, _log.FrameCount + 1).Select(_log.GetFrameEndOffset)];
        var around = ends.SelectMany(end => new[] { end - 1, end, end + 1 });
        var random = Enumerable.Range(0, RandomTruncationCount).Select(_ => _random.NextInt32(_log.Bytes.Length));
        return around.Concat(random).Where(length => length >= 0 && length <= _log.Bytes.Length).Distinct().Order();
    }

    private List<int> GetBitFlipOffsets() =>
    [
        .. Enumerable.Range(0, 32),
        .. Enumerable.Range(0, BitFlipCount - 32).Select(_ => _random.NextInt32(_log.Bytes.Length)),
    ];

    private void AssertRecovers(byte[] log, int commits, string description)
    {
        RestoreCapturedFiles(log);
        using var store = SqliteStoreOpener.Open(GetStoreFiles(), Options);
        var expected = _committedStates[commits];
        Assert.True(
            expected.SequenceEqual(store.Scan(null, 1_000)),
            $"{description}: the recovered state does not match commit {commits}");
        Assert.Equal((expected.Count, 0), (store.Statistics.Keys, store.Statistics.DamagedRows));
    }

    private void RestoreCapturedFiles(byte[] log)
    {
        Directory.Delete(GetStoreFiles().Folder, recursive: true);
        Directory.CreateDirectory(GetStoreFiles().Folder);
        File.WriteAllBytes(GetStoreFiles().Database, _database);
        File.WriteAllBytes(GetStoreFiles().WriteAheadLog, log);
    }

    private StoreFiles GetStoreFiles() => new(_folder.Path, NodeA);
}
