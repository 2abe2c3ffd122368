// The store in memory under the contract of all stores.
using static DynamoKv.Tests.Storage.Rows;

namespace DynamoKv.Tests.Storage;

public sealed class MemoryReplicaStoreTests : ReplicaStoreContract
{
    protected override IStoreFactory Factory { get; } = new MemoryStoreFactory();
}

public sealed class MemoryReplicaStoreOfBytesTests : ReplicaStoreContract
{
    protected override IStoreFactory Factory { get; } = new MemoryStoreFactory { KeepsBytes = true };

    [Fact]
    public void What_was_written_or_read_stays_as_it_is_when_its_row_is_written_over()
    {
        using var store = Factory.Open(NodeA);
        var written = Value("milk");
        store.Write(K("cart"), written);
        var read = store.Read(K("cart")).Versions;

        store.Write(K("cart"), Value("eggs"));

        Assert.Equal(Value("milk").Encode(), written.Encode());
        Assert.Equal(Value("milk").Encode(), read.Encode());
    }
}
