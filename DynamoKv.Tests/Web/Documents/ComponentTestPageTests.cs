namespace DynamoKv.Tests.Documents;

/// <summary>Checks that the page about component tests shows only code that is compiled and run.</summary>
public sealed class ComponentTestPageTests
{
    [Fact]
    public void Every_code_block_is_a_complete_example_file()
    {
        var examples = Directory.GetFiles(Repository.GetPath("DynamoKv.Tests/Web/UI/Examples")).Select(File.ReadAllText);
        var blocks = File.ReadAllText(Repository.GetPath("docs/build/component-tests.md")).Split("```csharp\n")[1..];

        Assert.NotEmpty(blocks);
        Assert.All(blocks, block => Assert.Contains(block.Split("```")[0], examples));
    }
}
