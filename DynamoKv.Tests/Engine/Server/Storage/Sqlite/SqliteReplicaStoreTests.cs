// Runs the replica store contract tests against the SQLite store.
using DynamoKv.Engine.Storage.Sqlite;

namespace DynamoKv.Tests.Storage.Sqlite;

public sealed class SqliteReplicaStoreTests : ReplicaStoreContractTests
{
    private readonly TemporaryFolder _folder = new();

    public SqliteReplicaStoreTests() => Factory = new SqliteStoreFactory(_folder.Path);

    protected override IStoreFactory Factory { get; }

    public override void Dispose()
    {
        base.Dispose();
        _folder.Dispose();
    }
}
