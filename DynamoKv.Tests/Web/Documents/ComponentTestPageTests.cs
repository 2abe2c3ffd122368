namespace DynamoKv.Tests.Documents;

/// <summary>Checks that the page about component tests shows only code that is compiled and run.</summary>
public sealed class ComponentTestPageTests
{
    private const string PagesHeading = "## Test DynamoKv's pages";

    [Fact]
    public void Every_code_block_about_the_pages_is_a_complete_example_file()
    {
        var examples = Directory.GetFiles(Repository.GetPath("DynamoKv.Tests/Web/UI/Examples")).Select(File.ReadAllText);

        var blocks = GetBlocks(Read("docs/build/component-tests.md").Split(PagesHeading)[1]);

        Assert.NotEmpty(blocks);
        Assert.All(blocks, block => Assert.Contains(block, examples));
    }

    [Theory]
    [InlineData("docs/build/component-tests.md")]
    [InlineData("DynamoKv.Bunit/README.md")]
    public void The_tests_of_an_application_are_from_the_shopping_list(string page)
    {
        var tests = string.Concat(Directory.GetFiles(Repository.GetPath("examples/shopping-list/Tests"), "*.cs")
            .Select(File.ReadAllText)).Replace("\n    ", "\n", StringComparison.Ordinal);

        var blocks = GetBlocks(Read(page).Split(PagesHeading)[0]);

        Assert.NotEmpty(blocks);
        Assert.All(blocks, block => Assert.Contains(block, tests, StringComparison.Ordinal));
    }

    private static string Read(string path) => File.ReadAllText(Repository.GetPath(path));

    private static string[] GetBlocks(string text) => [.. text.Split("```csharp\n")[1..].Select(block => block.Split("```")[0])];
}
