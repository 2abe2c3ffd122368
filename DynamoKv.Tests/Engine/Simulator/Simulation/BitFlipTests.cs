// Tests how the simulated disk and the node handle a row that is corrupted by a bit flip.
using DynamoKv.Engine.Simulation.Runtime.Nodes;
using DynamoKv.Engine.Storage.Sqlite;
using DynamoKv.Tests.Storage;
using static DynamoKv.Tests.Simulation.SimulationTestHelpers;
using static DynamoKv.Tests.Storage.TestRows;

namespace DynamoKv.Tests.Simulation;

public sealed class BitFlipTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();
    private readonly DiskFaults _faults = new();

    public static TheoryData<bool> StoreVariants => [true, false];

    public void Dispose() => _folder.Dispose();

    [Theory]
    [MemberData(nameof(StoreVariants))]
    public void Corrupted_row_stays_damaged_until_it_is_overwritten(bool isInMemory)
    {
        using var stores = CreateStoreFactory(isInMemory);
        using var disk = CreatePopulatedDisk(stores);
        _faults.CorruptRow(ToKey("b"));

        Assert.Equal(RowState.Damaged, disk.Read(ToKey("b")).State);
        Assert.Equal(["a", "c"], disk.Scan(null, 2).Select(row => row.Key.Text));
        Assert.Equal([ToKey("b")], disk.DamagedKeys);
        Assert.Equal(1, disk.Statistics.DamagedRows);
        disk.Write(ToKey("b"), CreateValue("new"));
        Assert.Equal(RowState.Present, disk.Read(ToKey("b")).State);
        disk.Commit();

        Assert.Equal(["a", "b", "c"], disk.Scan(null, 9).Select(row => row.Key.Text));
        Assert.Empty(disk.DamagedKeys);
        Assert.False(_faults.HasCorruptRows);
    }

    [Theory]
    [MemberData(nameof(StoreVariants))]
    public void Row_corruption_survives_a_restart_if_the_overwrite_was_not_committed(bool isInMemory)
    {
        using var stores = CreateStoreFactory(isInMemory);
        using (var disk = CreatePopulatedDisk(stores))
        {
            _faults.CorruptRow(ToKey("b"));
            disk.Write(ToKey("b"), CreateValue("new"));
        }

        using var next = new SimulatedDisk(stores.Open(NodeA), _faults);

        Assert.Equal(RowState.Damaged, next.Read(ToKey("b")).State);
        Assert.Equal(["a", "c"], next.ReadCommitted().Select(row => row.Key.Text));
    }

    [Fact]
    public void Scan_skips_corrupted_rows_and_still_fills_the_page()
    {
        using var stores = CreateStoreFactory(isInMemory: true);
        using var disk = CreatePopulatedDisk(stores);
        _faults.CorruptRow(ToKey("a"));
        _faults.CorruptRow(ToKey("b"));

        Assert.Equal(["c"], disk.Scan(null, 1).Select(row => row.Key.Text));
        Assert.Equal([ToKey("a"), ToKey("b")], disk.DamagedKeys);
    }

    [Fact]
    public void Bit_flip_requires_an_existing_node_and_row()
    {
        using var run = StartRun(FiveNodeScenario);
        run.RunFor(10);

        Assert.Contains("row for key 'cart:alice'", run.Validate(new BitFlipAction(run.GetCartReplicas()[0], CartKey)), StringComparison.Ordinal);
        Assert.Contains("node 'Z'", run.Validate(new BitFlipAction(new NodeId("Z"), CartKey)), StringComparison.Ordinal);
        Assert.Equal("disk: { node: B, bitflip: \"cart:alice\" }", new BitFlipAction(new NodeId("B"), CartKey).ToScenarioLine());
    }

    [Fact]
    public void Disk_loss_clears_row_corruption()
    {
        using var run = StartRun(FiveNodeScenario);
        run.RunFor(10);
        var node = run.GetCartReplicas()[1];
        run.PutCart(run.GetCartReplicas()[0]);
        run.RunFor(100);
        run.Apply(new BitFlipAction(node, CartKey));
        run.Apply(new CrashAction(node, CrashLoss.Disk));
        run.Apply(new RestartAction(node));
        run.RunFor(100);
        run.PutCart(run.GetCartReplicas()[0], "bread");
        run.RunFor(100);

        Assert.Equal(["bread"], run.GetCartValues(node));
        Assert.Empty(run.GetEvents<TraceEvent.RowDamaged>());
    }

    [Fact]
    public void Corrupted_row_is_reported_once_and_triggers_a_new_incarnation()
    {
        using var run = StartRun(FiveNodeScenario);
        run.RunFor(10);
        var node = run.GetCartReplicas()[1];
        run.PutCart(run.GetCartReplicas()[0]);
        run.RunFor(100);
        var incarnation = run.Inspect(node)!.Incarnation;
        run.Apply(new BitFlipAction(node, CartKey));
        run.GetCart(run.GetCartReplicas()[0]);
        run.GetCart(run.GetCartReplicas()[2]);
        run.RunFor(1);
        run.RunFor(5000);

        Assert.Single(run.GetEvents<TraceEvent.RowDamaged>());
        Assert.True(run.Inspect(node)!.Incarnation > incarnation);
    }

    [Fact]
    public void Corrupted_row_is_repaired_even_if_the_read_misses_its_quorum()
    {
        using var run = StartRun(FiveNodeScenario with { Node = new NodeOptions { Quorum = new Quorum(2, 2, 2) } });
        run.RunFor(10);
        var (via, damaged) = (run.GetCartReplicas()[0], run.GetCartReplicas()[1]);
        run.PutCart(via);
        run.RunFor(100);
        run.Apply(new BitFlipAction(damaged, CartKey));
        run.GetCart(via);
        run.RunFor(100);
        run.GetCart(via);
        run.RunFor(100);

        var responses = run.GetEvents<TraceEvent.ClientAnswered>().Skip(1).Select(answered => answered.Response);
        Assert.Collection(responses, first => Assert.IsType<ClientResponse.QuorumMissed>(first), second => Assert.IsType<ClientResponse.Read>(second));
        Assert.Equal(["milk"], run.GetCartValues(damaged));
    }

    private IStoreFactory CreateStoreFactory(bool isInMemory) =>
        isInMemory ? new MemoryStoreFactory() : new SqliteStoreFactory(_folder.Path, new SqliteStoreOptions());

    private SimulatedDisk CreatePopulatedDisk(IStoreFactory stores)
    {
        var disk = new SimulatedDisk(stores.Open(NodeA), _faults);
        foreach (var key in (string[])["a", "b", "c"])
        {
            disk.Write(ToKey(key), CreateValue(key));
        }

        disk.Commit();
        return disk;
    }
}
