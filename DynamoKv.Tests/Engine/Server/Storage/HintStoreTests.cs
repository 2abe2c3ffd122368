// Runs the hint and metadata contract tests against the in-memory and SQLite stores.
using DynamoKv.Engine.Storage.Sqlite;

namespace DynamoKv.Tests.Storage;

public sealed class MemoryHintStoreTests : HintStoreContractTests
{
    protected override IStoreFactory Factory { get; } = new MemoryStoreFactory();
}

public sealed class SqliteHintStoreTests : HintStoreContractTests
{
    private readonly TemporaryFolder _folder = new();

    public SqliteHintStoreTests() => Factory = new SqliteStoreFactory(_folder.Path);

    protected override IStoreFactory Factory { get; }

    public override void Dispose()
    {
        base.Dispose();
        _folder.Dispose();
        GC.SuppressFinalize(this);
    }
}
