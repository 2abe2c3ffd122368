namespace DynamoKv.Tests.Architecture;

/// <summary>Checks that no test lets CsCheck draw inputs that differ from run to run.</summary>
public sealed class PropertyConventionTests
{
    private const string Library = "CsCheck";

    private static readonly BannedWord UnseededCall = new(
        @"\.(Sample|Faster)\w*\((?!\))|\bCheck\.|\bThreadPCG\b|\bnew PCG\([^,()]*\)|(\bGen\b[\w.\[\], ]*|Generator)\.Single\(",
        "DynamoKv.Tests", ".cs", $"use {nameof(PropertyCheck)}.{nameof(PropertyCheck.ForAll)}, which fixes the seeds")
    {
        ExemptPath = "DynamoKv.Tests/Engine/Support/PropertyCheck.cs",
    };

    [Fact]
    public void Every_property_runs_through_the_seeded_helper() =>
        ProblemAssert.None(Repository.Sources
            .Where(file => !file.Path.EndsWith($"/{nameof(PropertyConventionTests)}.cs", StringComparison.Ordinal))
            .SelectMany(FindUnseededCalls));

    [Theory]
    [InlineData("Gen.Int.Sample(number => number > 0);", 1)]
    [InlineData("await Lists.SampleAsync(CheckAsync);", 1)]
    [InlineData("Check.SampleModelBased(initial, operations);", 1)]
    [InlineData("var sibling = SiblingGenerator.Single();", 1)]
    [InlineData("var input = Steps.Generate(new PCG(1), null, out _);", 1)]
    [InlineData("var input = Steps.Generate(new PCG(1, seed), null, out _);", 0)]
    [InlineData("Gen.Int.ForAll(number => Assert.Single(Find(number)));", 0)]
    public void Detects_an_unseeded_call(string line, int problems) => Assert.Equal(
        problems, FindUnseededCalls(new SourceFile("DynamoKv.Tests/Web/ATests.cs", [$"using {Library};", line])).Count());

    private static IEnumerable<string> FindUnseededCalls(SourceFile file) =>
        file.Lines.Any(line => line.Contains(Library, StringComparison.Ordinal)) ? UnseededCall.FindViolations(file) : [];
}
