// What a node's Merkle trees tell it of its disk.
using DynamoKv.Tests.Node.Transfers;

namespace DynamoKv.Tests.Node;

public sealed class NewKeyTests : IDisposable
{
    private static readonly NodeId A = TransferWorld.Id('A');
    private static readonly Key Old = TransferWorld.KeyOf(29), New = TransferWorld.KeyOf(30);

    private readonly TransferWorld _world = new TransferWorld(
        "A", new NodeOptions { AntiEntropy = new AntiEntropyOptions { BuildRows = 10, Leaves = 4 } }, ScanPace.OfRealNode).Fill(30);

    public NewKeyTests() => _world.Restart(A);

    public void Dispose() => _world.Dispose();

    [Fact]
    public void A_new_key_is_written_without_a_look_at_the_disk()
    {
        _world.RunFor(1);

        _world.Write(A, New);
        _world.Write(A, Old);
        _world.Write(A, New);

        Assert.Equal([Old, New], _world.LookedFor);
    }

    [Fact]
    public void While_the_trees_are_built_every_key_is_looked_for()
    {
        _world.Write(A, New);
        _world.Write(A, Old);

        Assert.Equal([New, Old], _world.LookedFor);
    }
}
