// Tests how much memory the hot write path allocates.

namespace DynamoKv.Tests.Versioning;

public sealed class VersioningAllocationTests
{
    private const int Iterations = 1_000;

    private static readonly VersionRules Rules = VersionRules.For(VersionMode.Dotted);
    private static readonly WriteContent Content = WriteContent.Text("milk");
    private static readonly SiblingSet VersionsAfterFirstPut = Put(SiblingSet.Empty, null, 1);
    private static readonly SiblingSet VersionsAfterSecondPut = Put(VersionsAfterFirstPut, VersionsAfterFirstPut.Context, 2);

    [Fact]
    public void Blind_put_of_a_new_key_allocates_only_the_new_version() =>
        Assert.InRange(MeasureAllocatedBytes(static () => Put(SiblingSet.Empty, null, 1)), 1, 200);

    [Fact]
    public void Overwrite_allocates_no_more_than_a_put_of_a_new_key() =>
        Assert.InRange(MeasureAllocatedBytes(static () => Put(VersionsAfterFirstPut, VersionsAfterFirstPut.Context, 2)), 1, 200);

    [Fact]
    public void Merging_a_newer_sibling_set_does_not_allocate() =>
        Assert.Equal(0, MeasureAllocatedBytes(static () => Rules.Merge(VersionsAfterFirstPut, VersionsAfterSecondPut)));

    [Fact]
    public void Decoding_a_version_does_not_allocate_strings_for_known_node_names()
    {
        var bytes = VersionsAfterSecondPut.Encode();

        Assert.InRange(MeasureAllocatedBytes(() => SiblingSet.Decode(bytes)), 1, 352);
    }

    private static SiblingSet Put(SiblingSet current, VectorClock? context, long counter) =>
        Rules.Put(current, context, Content, isTombstone: false, TestVersions.CreateDot("A", counter), default);

    // Takes the minimum of several measurements, because runtime activity on this thread can only add allocations.
    private static long MeasureAllocatedBytes(Func<SiblingSet> work)
    {
        var minimum = long.MaxValue;
        for (var attempt = 0; attempt < 5; attempt++)
        {
            var before = GC.GetAllocatedBytesForCurrentThread();
            for (var round = 0; round < Iterations; round++)
            {
                work();
            }

            minimum = Math.Min(minimum, (GC.GetAllocatedBytesForCurrentThread() - before) / Iterations);
        }

        return minimum;
    }
}
