// Tests pages for users whose access token has limited scopes.
using AngleSharp.Dom;
using Bunit;
using DynamoKv.Tests.Sessions;
using DynamoKv.Tests.Storage;
using DynamoKv.Web.Sessions.Access;
using DynamoKv.Web.Sessions.Library;
using DynamoKv.Web.UI.Course.Lessons;
using DynamoKv.Web.UI.Experiments.Scenarios;
using DynamoKv.Web.UI.Home;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.UI;

public sealed class AccessScopePageTests : ComponentTestBase
{
    [Fact]
    public void Disabled_actions_show_a_read_only_user_the_required_scope()
    {
        Visitor.Scopes = AccessScope.Read;
        var page = RenderLabDrawer(LabControlText.TabFaults);

        Assert.False(FindButton(page, ".request", "Get").HasAttribute("disabled"));
        Assert.Contains("required scope: write", GetDisabledReason(FindButton(page, ".request", "Put")), StringComparison.Ordinal);
        Assert.Contains("required scope: chaos", page.Find(".faults .choice").GetAttribute("title"), StringComparison.Ordinal);
        Assert.Contains("required scope: admin", GetDisabledReason(page.Find(".transport-speed button")), StringComparison.Ordinal);
        Assert.All(page.FindAll(".faults button"), button => Assert.True(button.HasAttribute("disabled")));
    }

    [Fact]
    public async Task The_server_enforces_scopes_regardless_of_what_the_browser_sends()
    {
        Visitor.Scopes = AccessScope.Read;
        var page = BunitContext.Render<HomePage>();
        var before = Harness.Runs.All.Count;
        Assert.Contains("required scope: write", GetDisabledReason(page.Find(".tour-next")), StringComparison.Ordinal);

        await Assert.ThrowsAsync<ScopeMissingException>(() => page.InvokeAsync(() => page.Instance.Workspace.Requests.SubmitAsync(null, SessionTestHarness.CreatePut("k", "v"))));
        await page.InvokeAsync(() => page.Instance.Workspace.Faults.Apply(new CrashAction(SessionTestHarness.NodeA, CrashLoss.Memory)));
        await page.InvokeAsync(() => page.Instance.Workspace.Keyboard.OnKeyAsync("c"));

        Assert.Empty(Harness.Main.FaultWindows);
        Assert.Equal(before, Harness.Runs.All.Count);
    }

    [Fact]
    public void Write_scope_is_enough_for_the_tour_because_it_leaves_the_shared_run()
    {
        Visitor.Scopes = AccessScope.Read | AccessScope.Write;
        var page = BunitContext.Render<HomePage>();

        page.Find(".tour-next").Click();
        AdvanceTicks(100);
        page.WaitForAssertion(() =>
        {
            AdvanceTicks(1); // The page waits for the response animation to finish.
            Assert.Contains("crash", page.Find(".tour-next").TextContent, StringComparison.Ordinal);
        });

        Assert.False(page.Find(".tour-next").HasAttribute("disabled"));
        Assert.False(page.Instance.Workspace.Run.IsShared);
    }

    [Slow]
    [Fact]
    public void Scenarios_and_lessons_do_not_require_the_admin_scope()
    {
        Visitor.Scopes = AccessScope.Read;
        using var folder = new TemporaryFolder();
        BunitContext.Services.AddSingleton(ScenarioLibrary.Create(folder.Path));
        BunitContext.Services.AddSingleton(LessonLibrary.BuiltInOnly);

        Assert.DoesNotContain("required scope", BunitContext.Render<ScenariosPage>().Markup, StringComparison.Ordinal);
        Assert.DoesNotContain("required scope", BunitContext.Render<LessonsPage>().Markup, StringComparison.Ordinal);
    }

    private static IElement FindButton<TPage>(IRenderedComponent<TPage> page, string panel, string text)
        where TPage : IComponent =>
            page.FindAll($"{panel} button").First(button => button.TextContent.Trim().Equals(text, StringComparison.OrdinalIgnoreCase));

    private static string GetDisabledReason(IElement button)
    {
        Assert.True(button.HasAttribute("disabled"));
        return button.GetAttribute("title") ?? "";
    }
}
