using System.Text.RegularExpressions;

namespace DynamoKv.Tests.Architecture;

/// <summary>Checks that <see cref="Requires"/> is the only place that decides whether a test can run.</summary>
public sealed partial class RequirementConventionTests
{
    [Fact]
    public void Only_the_Requires_class_skips_tests() => Assert.Equal(
        ["DynamoKv.Tests/Engine/Support/Requires.cs"],
        Repository.Sources.Where(file => file.Lines.Any(line => SkipRegex().IsMatch(line))).Select(file => file.Path));

    [GeneratedRegex(@"\bAssert\.Skip")]
    private static partial Regex SkipRegex();
}
