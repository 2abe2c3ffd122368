// Tests single-key disk lookups, which the history checkers perform for every key.
using System.Collections;
using DynamoKv.Engine.Checking;

namespace DynamoKv.Tests.Simulation;

public sealed class RowLookupTests
{
    [Slow]
    [Fact]
    public void Single_row_lookup_matches_a_full_scan_throughout_random_runs()
    {
        var found = 0;
        for (var seed = 1UL; seed <= 20; seed++)
        {
            using var run = SimulationTestHelpers.StartRun(SwarmScenario.Create(seed));
            var keys = new HashSet<Key> { Key.Of("never written") };
            while (run.Now < SwarmScenario.Calm)
            {
                run.RunUntil(run.Now + TimeSpan.FromMilliseconds(23));
                foreach (var node in run.Nodes)
                {
                    var rows = run.Rows(node).ToDictionary();
                    keys.UnionWith(rows.Keys);
                    found += rows.Count;
                    Assert.All(keys, key => Assert.Equal(rows.GetValueOrDefault(key, SiblingSet.Empty), run.ReadRow(node, key)));
                }
            }
        }

        Assert.True(found > 10_000, $"Only {found} rows were compared.");
    }

    [Fact]
    public void Disk_state_is_enumerated_once_regardless_of_the_number_of_lookups()
    {
        var (target, versions) = (new NodeId("B"), Storage.TestRows.CreateValue("milk"));
        Key[] keys = [.. Enumerable.Range(0, 100).Select(number => Key.Of($"key-{number}"))];
        var rows = new EnumerationCountingList<KeyValuePair<Key, SiblingSet>>([.. keys.Select(key => KeyValuePair.Create(key, versions))]);
        var hints = new EnumerationCountingList<Hint>([.. keys.Select(key => new Hint(target, key, versions, Instant.Zero))]);
        var disk = new DiskState(new NodeId("A"), rows, hints);

        Assert.All(keys, key => Assert.Equal((versions, key), (disk.GetRow(key), Assert.Single(disk.GetHints(key)).Key)));

        Assert.Equal((1, 1), (rows.EnumerationCount, hints.EnumerationCount));
    }

    private sealed class EnumerationCountingList<T>(T[] items) : IReadOnlyList<T>
    {
        public int EnumerationCount { get; private set; }

        public int Count => items.Length;

        public T this[int index] => items[index];

        public IEnumerator<T> GetEnumerator()
        {
            EnumerationCount++;
            return items.AsEnumerable().GetEnumerator();
        }

        IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();
    }
}
