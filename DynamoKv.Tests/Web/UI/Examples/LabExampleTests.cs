using Bunit;
using DynamoKv.Tests.UI.Lab;

namespace DynamoKv.Tests.UI.Examples;

/// <summary>Tests a button of the Lab.</summary>
public sealed class LabExampleTests : LabTestBase
{
    [Fact]
    public async Task A_click_adds_a_sixth_node()
    {
        Open();
        Page.Interact(page => page.Find("[aria-label='Add a node']").Click());
        await AdvanceAsync(seconds: 30);

        Assert.Equal(["6 nodes"], Read("[aria-controls=lab-nodes]"));
    }
}
