// Tests that the source contains no banned patterns and that the scan detects them.
namespace DynamoKv.Tests.Architecture;

public sealed class BannedWordTests
{
    [Fact]
    public void Source_files_contain_no_banned_patterns() =>
        ProblemAssert.None(Repository.Sources
            // These files define the patterns.
            .Where(file => !file.Path.StartsWith("DynamoKv.Tests/Web/Architecture/BannedWord", StringComparison.Ordinal))
            .SelectMany(file => BannedWord.All.SelectMany(word => word.FindViolations(file))));

    [Theory]
    [InlineData("DynamoKv.Engine/Core/Ring/A.cs", "// TODO: later")]
    [InlineData("DynamoKv.Engine/Core/Ring/A.cs", "throw new NotImplemented" + "Exception();")]
    [InlineData("DynamoKv.Engine/Core/Ring/A.cs", "Console.WriteLine(1);")]
    [InlineData("DynamoKv.Tests/Engine/Core/Ring/ATests.cs", "Thread." + "Sleep(10);")]
    [InlineData("DynamoKv.Tests/Engine/Core/Ring/ATests.cs", "await Task." + "Delay(10);")]
    [InlineData("DynamoKv.Tests/Engine/Core/Ring/ATests.cs", "[Fact(Ski" + "p = \"flaky\")]")]
    [InlineData("DynamoKv.Web/Sessions/A.cs", "File.WriteAllText(path, text);")]
    [InlineData("DynamoKv.Web/wwwroot/a.js", "const x = Math.random();")]
    [InlineData("DynamoKv.Web/Components/App.razor", "<link href=\"https://example.org/a.css\" />")]
    [InlineData("DynamoKv.Web/wwwroot/a.css", "@import url(https://example.org/a.css);")]
    public void Scan_detects_a_banned_pattern(string path, string line) =>
        Assert.NotEmpty(BannedWord.All.SelectMany(word => word.FindViolations(new SourceFile(path, [line]))));

    [Theory]
    [InlineData("DynamoKv.Web/Sessions/A.cs", "await Task." + "Delay(tick, cancellation);")]
    [InlineData("DynamoKv.Benchmarks/Program.cs", "Console.WriteLine(table);")]
    [InlineData("DynamoKv.Web/Components/A.razor", "<svg xmlns=\"http://www.w3.org/2000/svg\">")]
    public void Scan_allows_a_pattern_outside_its_banned_scope(string path, string line) =>
        ProblemAssert.None(BannedWord.All.SelectMany(word => word.FindViolations(new SourceFile(path, [line]))));
}
