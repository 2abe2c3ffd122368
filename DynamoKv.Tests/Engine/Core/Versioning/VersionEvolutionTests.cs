// Reproduces the version evolution of an object from figure 3 of the Dynamo paper.

namespace DynamoKv.Tests.Versioning;

public sealed class VersionEvolutionTests
{
    [Theory]
    [InlineData(VersionMode.Dotted)]
    [InlineData(VersionMode.VectorClock)]
    public void Vector_clocks_match_figure_3_of_the_Dynamo_paper(VersionMode mode)
    {
        var rules = VersionRules.For(mode);

        var d1 = rules.Put(SiblingSet.Empty, null, TestVersions.CreateDot("Sx", 1), TestVersions.AtSecond(1));
        AssertClocks(d1, "[(Sx,1)]");

        var d2 = rules.Put(d1, d1.Context, TestVersions.CreateDot("Sx", 2), TestVersions.AtSecond(2));
        AssertClocks(d2, "[(Sx,2)]");

        var d3 = rules.Put(d2, d2.Context, TestVersions.CreateDot("Sy", 1), TestVersions.AtSecond(3));
        AssertClocks(d3, "[(Sx,2),(Sy,1)]");

        var d4 = rules.Put(d2, d2.Context, TestVersions.CreateDot("Sz", 1), TestVersions.AtSecond(3));
        AssertClocks(d4, "[(Sx,2),(Sz,1)]");

        var read = rules.Merge(d3, d4);
        AssertClocks(read, "[(Sx,2),(Sy,1)]", "[(Sx,2),(Sz,1)]");
        Assert.Equal("[(Sx,2),(Sy,1),(Sz,1)]", read.Context.ToString());

        var d5 = rules.Put(read, read.Context, TestVersions.CreateDot("Sx", 3), TestVersions.AtSecond(4));
        AssertClocks(d5, "[(Sx,3),(Sy,1),(Sz,1)]");
        Assert.Same(d5, rules.Merge(rules.Merge(d3, d4), d5));
    }

    [Fact]
    public void Last_write_wins_keeps_only_one_of_the_concurrent_branches()
    {
        var rules = VersionRules.For(VersionMode.LastWriteWins);
        var d2 = rules.Put(SiblingSet.Empty, null, TestVersions.CreateDot("Sx", 2), TestVersions.AtSecond(2));
        var d3 = rules.Put(d2, d2.Context, TestVersions.CreateDot("Sy", 1), TestVersions.AtSecond(3));
        var d4 = rules.Put(d2, d2.Context, TestVersions.CreateDot("Sz", 1), TestVersions.AtSecond(3));

        Assert.Equal(d4, rules.Merge(d3, d4));
    }

    private static void AssertClocks(SiblingSet versions, params string[] clocks) =>
        Assert.Equal(clocks, versions.Siblings.Select(version => version.Clock.ToString()));
}
