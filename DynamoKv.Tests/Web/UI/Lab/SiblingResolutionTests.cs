using Bunit;

namespace DynamoKv.Tests.UI.Lab;

/// <summary>Tests that the response row and the panel that resolves siblings agree with each other.</summary>
public sealed class SiblingResolutionTests : LabTestBase
{
    [Fact]
    public async Task A_sibling_has_the_same_name_in_the_response_and_on_its_button()
    {
        await ReadSiblingsAsync();

        Assert.Equal(["v2", "v3"], Read(".request-answer .sibling-label"));
        Assert.Equal(["bread", "eggs"], Read(".request-answer .sibling-value").Order());
        Assert.Equal(
            Read(".sibling-label").Zip(Read(".sibling-value"), (name, value) => $"Use {name} “{value}”"),
            Read(".reconcile button")[..2]);
    }

    [Fact]
    public async Task Resolving_siblings_removes_the_advice_to_merge_them()
    {
        await ReadSiblingsAsync();

        Page.Interact(page => page.Find(".reconcile button").Click());
        Page.Interact(page => page.FindAll(".reconcile button")[^1].Click());
        await AdvanceAsync(2);

        Page.WaitForElement(".reconcile .verdict");
        Assert.Empty(Read(".request-answer .answer-line, .next-put"));
    }

    [Fact]
    public async Task Forgetting_the_context_removes_the_advice_to_use_it()
    {
        await ReadSiblingsAsync();

        Page.OpenMenu("request-options");
        Page.Interact(page => page.Find(".context button").Click());

        Assert.Empty(Read(".request-answer .answer-line"));
    }

    private async Task ReadSiblingsAsync()
    {
        Open("/lab/main?v=versions&k=cart:home");
        Page.OpenDrawer(LabControlText.TabViews);
        Page.Interact(page => page.Find(".get-form").Submit());
        await AdvanceAsync(2);
        Page.WaitForAssertion(() => Assert.EndsWith(
            RequestText.AdviceMerge, Assert.Single(Read(".request-answer .answer-line")), StringComparison.Ordinal));
    }
}
