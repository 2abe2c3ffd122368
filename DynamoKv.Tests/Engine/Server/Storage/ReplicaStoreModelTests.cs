// Compares the in-memory and SQLite stores with a dictionary model under random operations.
using CsCheck;
using DynamoKv.Engine.Storage.Sqlite;
using static DynamoKv.Tests.Storage.TestRows;

namespace DynamoKv.Tests.Storage;

public sealed class ReplicaStoreModelTests
{
    private static readonly Key[] Keys = [ToKey("a"), ToKey("b"), ToKey("ba"), ToKey("é"), ToKey("\uFFFD"), ToKey("\U0001F600"), ToKey("z")];

    // These multipliers make row sizes alternate between short, long and too long for the commit log.
    private static readonly int[] ValueSizeMultipliers = [1, 1, 50, 400];

    private static readonly Gen<Operation> OperationGenerator = Gen.Select(
        Gen.Frequency(
            (10, OperationKind.Write), (3, OperationKind.WriteTombstone), (3, OperationKind.Remove), (3, OperationKind.BeginIncarnation),
            (6, OperationKind.Commit), (2, OperationKind.Reopen), (2, OperationKind.CommitAndReopen), (2, OperationKind.Tidy)),
        Gen.Int[0, Keys.Length - 1],
        Gen.Int[1, 50],
        (kind, key, number) => new Operation(kind, Keys[key], number));

    private enum OperationKind
    {
        Write,
        WriteTombstone,
        Remove,
        BeginIncarnation,
        Commit,
        Reopen,
        CommitAndReopen,
        Tidy,
    }

    [Fact]
    public void Sqlite_store_matches_the_dictionary_model_for_one_long_sequence()
    {
        using var folder = new TemporaryFolder();
        using var factory = new SqliteStoreFactory(
            folder.Path, new SqliteStoreOptions { Durability = SqliteDurability.Normal, FoldAfterRows = 3 });
        AssertMatchesModel(OperationGenerator.Array[200].Generate(new PCG(1, 1), null, out _), factory);
    }

    [Slow]
    [Fact]
    public void Memory_store_matches_the_dictionary_model() =>
        OperationGenerator.Array[1, 60].ForAll(
            operations =>
            {
                using var factory = new MemoryStoreFactory();
                AssertMatchesModel(operations, factory);
            },
            iter: 1_000);

    [Slow]
    [Fact]
    public void Memory_store_with_serialized_rows_matches_the_dictionary_model() =>
        OperationGenerator.Array[1, 60].ForAll(
            operations =>
            {
                using var factory = new MemoryStoreFactory { KeepsBytes = true };
                AssertMatchesModel(operations, factory);
            },
            iter: 1_000);

    [Slow]
    [Fact]
    public void Sqlite_store_matches_the_dictionary_model() =>
        OperationGenerator.Array[1, 60].ForAll(
            operations =>
            {
                using var folder = new TemporaryFolder();
                using var factory = new SqliteStoreFactory(
                    folder.Path, new SqliteStoreOptions { Durability = SqliteDurability.Normal, CheckpointPages = 8 });
                AssertMatchesModel(operations, factory);
            },
            iter: 100);

    [Slow]
    [Fact]
    public void Sqlite_store_matches_the_dictionary_model_during_memtable_flushes() =>
        OperationGenerator.Array[1, 60].ForAll(
            operations =>
            {
                using var folder = new TemporaryFolder();
                using var factory = new SqliteStoreFactory(
                    folder.Path, new SqliteStoreOptions { Durability = SqliteDurability.Normal, FoldAfterRows = 3, TidyRows = 1 });
                AssertMatchesModel(operations, factory);
            },
            iter: 100);

    private static void AssertMatchesModel(Operation[] operations, IStoreFactory factory)
    {
        var model = new StoreModel();
        var store = factory.Open(NodeA);
        foreach (var operation in operations)
        {
            store = Apply(operation, store, factory);
            Assert.Equal(model.Apply(operation), DescribeStore(store));
        }

        store.Dispose();
    }

    private static IReplicaStore Apply(Operation operation, IReplicaStore store, IStoreFactory factory)
    {
        if (operation.VersionsToWrite is { } versions)
        {
            store.Write(operation.Key, versions);
        }

        if (operation.Kind == OperationKind.BeginIncarnation)
        {
            store.BeginIncarnation(operation.Number);
        }

        if (operation.Kind is OperationKind.Commit or OperationKind.CommitAndReopen)
        {
            store.Commit();
        }

        if (operation.Kind == OperationKind.Tidy)
        {
            store.Tidy();
        }

        if (operation.Kind is OperationKind.Reopen or OperationKind.CommitAndReopen)
        {
            store.Dispose();
            store = factory.Open(NodeA);
        }

        return store;
    }

    /// <summary>
    /// Returns the observable state of a store as text. Also asserts that point reads agree with a paged scan.
    /// </summary>
    private static string DescribeStore(IReplicaStore store)
    {
        var rows = new List<KeyValuePair<Key, SiblingSet>>();
        for (IReadOnlyList<KeyValuePair<Key, SiblingSet>>? page = null; page is not { Count: < 2 }; rows.AddRange(page))
        {
            page = store.Scan(rows.Count == 0 ? null : rows[^1].Key, 2);
        }

        foreach (var key in Keys)
        {
            var listed = rows.Find(row => row.Key == key).Value ?? SiblingSet.Empty;
            Assert.Equal(listed, store.Read(key).Versions);
        }

        return Describe(rows, store.Statistics);
    }

    private static string Describe(IEnumerable<KeyValuePair<Key, SiblingSet>> rows, StoreStatistics statistics) =>
        string.Join(' ', rows.Select(row => $"{row.Key}={Convert.ToHexString(row.Value.Encode())}")) + $" {statistics}";

    private sealed record Operation(OperationKind Kind, Key Key, int Number)
    {
        public SiblingSet? VersionsToWrite => Kind switch
        {
            OperationKind.Write => CreateValue(new string('v', Number * ValueSizeMultipliers[Number % ValueSizeMultipliers.Length]), Number),
            OperationKind.WriteTombstone => CreateTombstone(Number),
            OperationKind.Remove => SiblingSet.Empty,
            _ => null,
        };
    }

    /// <summary>
    /// A minimal reference model of a store that tracks the current state and the last committed state.
    /// </summary>
    private sealed class StoreModel
    {
        private Dictionary<Key, SiblingSet> _current = [];
        private Dictionary<Key, SiblingSet> _committed = [];

        public string Apply(Operation operation)
        {
            if (operation.VersionsToWrite is { } versions)
            {
                _current[operation.Key] = versions;
            }

            if (operation.Kind is OperationKind.Commit or OperationKind.CommitAndReopen)
            {
                _committed = new(_current);
            }

            if (operation.Kind is OperationKind.Reopen)
            {
                _current = new(_committed);
            }

            return Describe();
        }

        private string Describe()
        {
            var rows = _current.Where(row => !row.Value.IsEmpty)
                .OrderBy(row => Convert.ToHexString(Encoding.UTF8.GetBytes(row.Key.Text)), StringComparer.Ordinal)
                .ToList();
            return ReplicaStoreModelTests.Describe(rows, new StoreStatistics(
                rows.Count,
                rows.Count(row => !row.Value.HasLiveValue),
                0,
                rows.Sum(GetRowSize)));
        }

        private static long GetRowSize(KeyValuePair<Key, SiblingSet> row) =>
            Encoding.UTF8.GetByteCount(row.Key.Text) + row.Value.Siblings.Sum(sibling => (long)sibling.Value.Length);
    }
}
