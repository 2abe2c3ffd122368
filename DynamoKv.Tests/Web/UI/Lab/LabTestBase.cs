using Bunit;
using DynamoKv.Web.UI.Lab;
using DynamoKv.Web.UI.Layout;
using DynamoKv.Web.UI.Player.Workspace;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.UI.Lab;

/// <summary>A base class for tests of the Lab on the default run.</summary>
public abstract class LabTestBase() : ComponentTestBase(usesCarts: true)
{
    private protected IRenderedComponent<Routes> Page { get; private set; } = null!;

    private protected RunWorkspace Workspace => Page.FindComponent<LabPage>().Instance.Workspace;

    private protected void Open(string address = "/lab/main")
    {
        BunitContext.Services.GetRequiredService<NavigationManager>().NavigateTo(address);
        Page = BunitContext.Render<Routes>();
        Page.WaitForElement(".lab");
        Page.WaitForRenders();
    }

    private protected string[] Read(string selector) =>
        [.. Page.FindAll(selector).Select(element => element.TextContent.Trim())];

    /// <summary>Advances the displayed run, and shows its latest event.</summary>
    private protected async Task AdvanceAsync(double seconds)
    {
        await Eventually.AssertAsync(
            () =>
            {
                Harness.Time.Advance(
                    TimeSpan.FromMilliseconds(100)); // A node responds to a command only while time passes.
                return Task.FromResult(Workspace.Tasks.PendingOperations.IsCompleted);
            },
            "the page's operations complete");
        var run = Workspace.Run.Session;
        run.Controls!.AdvanceTo(run.Now + TimeSpan.FromSeconds(seconds), TestContext.Current.CancellationToken);
        await Page.InvokeAsync(() => Workspace.Keyboard.OnKeyAsync("End"));
    }
}
