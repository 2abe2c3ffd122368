// Runs the replica store contract tests against the in-memory store.
using static DynamoKv.Tests.Storage.TestRows;

namespace DynamoKv.Tests.Storage;

public sealed class MemoryReplicaStoreTests : ReplicaStoreContractTests
{
    protected override IStoreFactory Factory { get; } = new MemoryStoreFactory();
}

public sealed class SerializedMemoryReplicaStoreTests : ReplicaStoreContractTests
{
    protected override IStoreFactory Factory { get; } = new MemoryStoreFactory { KeepsBytes = true };

    [Fact]
    public void Overwriting_a_row_does_not_modify_previously_written_or_read_values()
    {
        using var store = Factory.Open(NodeA);
        var written = CreateValue("milk");
        store.Write(ToKey("cart"), written);
        var read = store.Read(ToKey("cart")).Versions;

        store.Write(ToKey("cart"), CreateValue("eggs"));

        Assert.Equal(CreateValue("milk").Encode(), written.Encode());
        Assert.Equal(CreateValue("milk").Encode(), read.Encode());
    }
}
