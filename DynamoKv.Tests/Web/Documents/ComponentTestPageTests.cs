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
    [InlineData("README.md")]
    [InlineData("DynamoKv.Bunit/README.md")]
    public void The_test_of_an_application_is_from_the_shopping_list(string page)
    {
        var tests = Read("examples/shopping-list/Tests/ShoppingListTests.cs").Replace("\n    ", "\n", StringComparison.Ordinal);

        var block = Assert.Single(GetBlocks(Read(page).Split(PagesHeading)[0]));

        Assert.Contains(block, tests, StringComparison.Ordinal);
    }

    private static string Read(string path) => File.ReadAllText(Repository.GetPath(path));

    private static string[] GetBlocks(string text) => [.. text.Split("```csharp\n")[1..].Select(block => block.Split("```")[0])];
}
