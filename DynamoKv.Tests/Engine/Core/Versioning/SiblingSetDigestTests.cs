// Tests the digest of a sibling set.
using System.IO.Hashing;
using CsCheck;

namespace DynamoKv.Tests.Versioning;

public sealed class SiblingSetDigestTests
{
    [Fact]
    public void Digest_is_the_hash_of_the_canonical_encoding() =>
        TestVersions.SiblingSetGenerator.ForAll(
            set => set.IsEmpty ? set.Digest == 0 : set.Digest == XxHash64.HashToUInt64(set.Encode()) && set.Digest == SiblingSet.Decode(set.Encode()).Digest,
            iter: PropertyIterations.Expensive);

    [Fact]
    public void Reading_the_digest_a_second_time_does_not_allocate()
    {
        var set = SiblingSet.Of([TestVersions.SiblingGenerator.Generate(new PCG(1, 1), null, out _)]);
        var digest = set.Digest;
        var before = GC.GetAllocatedBytesForCurrentThread();
        var again = set.Digest;

        Assert.Equal(0, GC.GetAllocatedBytesForCurrentThread() - before);
        Assert.Equal(digest, again);
    }
}
