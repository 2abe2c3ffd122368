namespace DynamoKv.Tests.Architecture;

/// <summary>Checks that code written against the supported APIs of the last release still compiles.</summary>
public sealed class PublicSurfaceTests
{
    [Theory]
    [InlineData("engine", typeof(HashRing))]
    [InlineData("client", typeof(DynamoKv.Client.IDynamoKvClient))]
    [InlineData("bunit", typeof(DynamoKv.Bunit.SimulatedWorldExtensions))]
    public void Released_public_API_has_no_breaking_changes(string package, Type member) =>
        ProblemAssert.None(PublicSurface.FindBreakingChanges(
            File.ReadLines(Repository.GetPath($"DynamoKv.Tests/Web/Architecture/released-{package}.txt")),
            PublicSurface.ListMembers(member.Assembly)));

    [Theory]
    [InlineData("A.B(Int32): Int32", "A.B(Int32): Int32", true)]
    [InlineData("A.B(Int32): Int32", "A.B(Int32, ?Int64): Int32", true)]
    [InlineData("A.B(Int32): Int32", "A.B(Int32, Int64): Int32", false)]
    [InlineData("A.B(Int32): Int32", "A.B(Int32): Int64", false)]
    [InlineData("A.B(?Int32): Int32", "A.B(Int32): Int32", false)]
    [InlineData("A.B(?Int32): Int32", "A.B(?Int32, ?Int64): Int32", true)]
    [InlineData("class A", "class B", false)]
    public void Distinguishes_breaking_from_compatible_API_changes(string released, string current, bool isCompatible) =>
        Assert.Equal(isCompatible, !PublicSurface.FindBreakingChanges([released], [current]).Any());
}
