// How much a real node reads from its disk in one step, and in a second.
using DynamoKv.Tests.Node.Transfers;

namespace DynamoKv.Tests.Node;

public sealed class ScanPaceTests
{
    private const int Mebibyte = 1 << 20;
    private const int LargeRow = Mebibyte + 8;

    private static readonly NodeId A = TransferWorld.Id('A');
    private static readonly NodeOptions WithTrees = new() { AntiEntropy = new AntiEntropyOptions { Every = TimeSpan.FromHours(1), Leaves = 256 } };

    [Fact]
    public void A_look_for_orphaned_rows_reads_1000_rows_a_second_and_finds_the_last()
    {
        using var world = new TransferWorld("ABCD", new NodeOptions(), ScanPace.OfRealNode).Fill(4_000);
        var orphan = Enumerable.Range(9_000, 100).Select(TransferWorld.KeyOf).First(key => !world.PrimariesOf(key).Contains(A));
        world.Put(A, orphan, TransferWorld.Value("value"));

        Assert.True(world.RunUntil(() => world.Held(A, orphan).IsEmpty, seconds: 10));
        Assert.Equal(1_000, MostInASecond(world, page => page.Rows));
    }

    [Fact]
    public void A_look_for_damage_reads_no_more_than_that_and_comes_to_its_end()
    {
        using var world = new TransferWorld("A", WithTrees, ScanPace.OfRealNode).Fill(3_000);
        world.Command(A, new NodeCommand.PauseTransfers(1)); // nobody looks for orphaned rows

        world.RunFor(WithTrees.AntiEntropy!.ScrubEvery.TotalSeconds + 10);

        Assert.Equal(3_000, world.Scanned.Sum(page => page.Rows));
        Assert.Equal(1_000, MostInASecond(world, page => page.Rows));
    }

    [Fact]
    public void A_look_at_large_rows_reads_a_mebibyte_a_second()
    {
        using var world = Large("A", new NodeOptions());

        world.RunFor(30);

        Assert.Equal(20, world.Scanned.Sum(page => page.Rows));
        Assert.Equal(LargeRow, MostInASecond(world, page => page.Bytes));
    }

    [Fact]
    public void A_node_looks_for_tombstones_among_100_rows_a_minute()
    {
        using var world = new TransferWorld("A", new NodeOptions { Reaping = new ReapingOptions() }, ScanPace.OfRealNode).Fill(1_000);
        world.Command(A, new NodeCommand.PauseTransfers(1));

        world.RunFor(180);

        Assert.Equal([100, 100, 100], world.Scanned.Select(page => page.Rows));
    }

    [Fact]
    public void Orphaned_rows_are_handed_over_without_a_rest_as_long_as_there_are_some()
    {
        using var world = new TransferWorld("ABCD", new NodeOptions(), ScanPace.OfRealNode).Fill(4_000);
        world.Change(ring => ring.Join(TransferWorld.Member('E')));
        Assert.True(world.RunUntil(world.AllHoldTheirShare));
        world.EndChange().Scanned.Clear();

        world.RunFor(new TransferOptions().RetryAfter.TotalSeconds + 0.5);

        Assert.NotEmpty(world.Said<TraceEvent.RowRemoved>(A));
        Assert.All(world.KeysAt(A), key => Assert.Contains(A, world.PrimariesOf(key)));
    }

    [Fact]
    public void Trees_are_built_and_ranges_are_moved_in_pages_of_4_mebibytes()
    {
        using var world = Large("AB", WithTrees);
        var newcomer = TransferWorld.Id('C');

        world.Restart(A);
        world.RunFor(5).Change(ring => ring.Join(TransferWorld.Member('C')));

        Assert.True(world.RunUntil(world.AllHoldTheirShare));
        Assert.Contains(world.Said<TraceEvent.TreesReady>(A), ready => ready.Keys == 20);
        Assert.Equal(20, world.KeysAt(newcomer).Length);
        Assert.Equal(4 * LargeRow, world.Scanned.Max(page => page.Bytes));
    }

    private static TransferWorld Large(string members, NodeOptions options)
    {
        var world = new TransferWorld(members, options, ScanPace.OfRealNode);
        var value = TransferWorld.Value(new string('v', Mebibyte));
        foreach (var key in Enumerable.Range(0, 20).Select(TransferWorld.KeyOf))
        {
            foreach (var node in world.PrimariesOf(key))
            {
                world.Put(node, key, value);
            }
        }

        return world;
    }

    private static long MostInASecond(TransferWorld world, Func<(int Rows, long Bytes), long> measure) => world.Scanned
        .Where(page => page.Node == A)
        .GroupBy(page => (long)page.At.SinceStart.TotalSeconds, page => measure((page.Rows, page.Bytes)))
        .Max(second => second.Sum());
}
