// Tests the validation and overlap rules of N, R and W.
using CsCheck;

namespace DynamoKv.Tests.Quorums;

public sealed class QuorumTests
{
    [Fact]
    public void Default_quorum_is_N3_R2_W2()
    {
        Assert.Equal(new Quorum(3, 2, 2), Quorum.Default);
        Assert.Null(Quorum.Default.Validate());
        Assert.True(Quorum.Default.Overlaps);
    }

    [Theory]
    [InlineData(0, 1, 1, 0, 0, "'n' .* 1 and 32, .* 0[.]")]
    [InlineData(33, 1, 1, 0, 0, "'n' .* 1 and 32, .* 33[.]")]
    [InlineData(3, 0, 2, 0, 0, "'r' .* 1 and 3, .* 0[.]")]
    [InlineData(3, 4, 2, 0, 0, "'r' .* 1 and 3, .* 4[.]")]
    [InlineData(3, 2, -1, 0, 0, "'w' .* 1 and 3, .* -1[.]")]
    [InlineData(3, 2, 4, 0, 0, "'w' .* 1 and 3, .* 4[.]")]
    [InlineData(3, 2, 2, 3, 0, "'pr' .* 0 and 2, .* 3[.]")]
    [InlineData(3, 2, 2, 0, 3, "'pw' .* 0 and 2, .* 3[.]")]
    [InlineData(3, 2, 2, 0, -1, "'pw' .* 0 and 2, .* -1[.]")]
    [InlineData(3, 2, 2, 2, 2, null)]
    public void Validation_reports_the_first_out_of_range_value(
        int n, int r, int w, int pr, int pw, string? pattern) =>
        AssertMessage(pattern, new Quorum(n, r, w, pr, pw).Validate());

    [Theory]
    [InlineData(3, 2, 2, null)]
    [InlineData(3, 1, 1, "^Reads may miss.*disk failure")]
    [InlineData(5, 2, 2, @"^Reads may miss.*R \+ W")]
    [InlineData(3, 3, 1, "^A single disk failure.*W is 1")]
    public void Weak_quorum_describes_its_risks(int n, int r, int w, string? pattern) =>
        AssertMessage(pattern, new Quorum(n, r, w).Weakness);

    [Fact]
    public void Overlapping_quorums_still_overlap_when_capped_to_fewer_members() =>
        Gen.Select(Gen.Int[1, 6], Gen.Int[1, 6], Gen.Int[1, 6], Gen.Int[1, 8]).Where((n, r, w, _) => r <= n && w <= n).ForAll((n, r, w, members) =>
        {
            var all = new Quorum(n, r, w, r, w);
            var few = all.LimitTo(members);
            Assert.Null(few.Validate());
            Assert.Equal(Math.Min(n, members), few.N);
            Assert.True(few.Overlaps || !all.Overlaps);
        });

    [Theory]
    [InlineData(1, @"1 replica\b.*3 members")]
    [InlineData(2, "2 replicas.*3 members")]
    [InlineData(3, null)]
    public void Warns_when_the_cluster_has_fewer_members_than_N(int members, string? pattern) =>
        AssertMessage(pattern, Quorum.Default.GetShortageWarning(members));

    [Fact]
    public void Quorums_overlap_exactly_when_every_read_set_intersects_every_write_set() =>
        Gen.Select(Gen.Int[1, 6], Gen.Int[1, 6], Gen.Int[1, 6]).Where((n, r, w) => r <= n && w <= n).ForAll((n, r, w) =>
        {
            var written = Enumerable.Range(0, w).ToHashSet();
            var farthestRead = Enumerable.Range(n - r, r);
            Assert.Equal(farthestRead.Any(written.Contains), new Quorum(n, r, w).Overlaps);
        });

    /// <summary>A null pattern means that no message is expected.</summary>
    private static void AssertMessage(string? pattern, string? message)
    {
        if (pattern is null)
        {
            Assert.Null(message);
        }
        else
        {
            Assert.Matches(pattern, message);
        }
    }
}
