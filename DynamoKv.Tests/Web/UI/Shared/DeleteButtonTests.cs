using Bunit;
using DynamoKv.Web.UI.Shared;
using Microsoft.AspNetCore.Components;

namespace DynamoKv.Tests.UI.Shared;

/// <summary>Tests that the keyboard keeps its place while a deletion is confirmed.</summary>
public sealed class DeleteButtonTests : ComponentTestBase
{
    [Fact]
    public void The_focus_moves_to_cancel_and_then_back_to_delete()
    {
        var button = BunitContext.Render<DeleteButton>(
            with => with.Add(it => it.Name, "cart").Add(it => it.OnDelete, () => Assert.Fail("It was canceled.")));

        button.Find("button").Click();
        var cancel = button.FindAll(".sure button")[1];
        var cancelId = cancel.GetAttribute("blazor:elementreference");
        cancel.Click();

        var focused = BunitContext.JSInterop.VerifyFocusAsyncInvoke(calledTimes: 2)
            .Select(call => Assert.IsType<ElementReference>(call.Arguments[0]).Id);
        Assert.Equal([cancelId, button.Find("button").GetAttribute("blazor:elementreference")], focused);
    }
}
