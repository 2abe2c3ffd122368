// The store in a database file under the contract of all stores.
using DynamoKv.Engine.Storage.Sqlite;

namespace DynamoKv.Tests.Storage.Sqlite;

public sealed class SqliteReplicaStoreTests : ReplicaStoreContract
{
    private readonly TemporaryFolder _folder = new();

    public SqliteReplicaStoreTests() => Factory = new SqliteStoreFactory(_folder.Path);

    protected override IStoreFactory Factory { get; }

    [Fact]
    public void A_row_of_the_memtable_is_shown_where_it_lies()
    {
        using var store = Factory.Open(new NodeId("A"));
        store.Write(Rows.K("k"), Rows.Value("v"));

        Assert.Equal(Rows.Value("v").Encode(), store.Peek(Rows.K("k")));
    }

    public override void Dispose()
    {
        base.Dispose();
        _folder.Dispose();
    }
}
