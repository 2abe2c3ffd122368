// Tests that a script that fails costs only its own feature, is reported, and is tried again.
using Bunit;
using DynamoKv.Web.UI.Lab;
using DynamoKv.Web.UI.Layout;
using DynamoKv.Web.UI.Shared.Interop;
using DynamoKv.Web.UI.Shared.Preferences;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.JSInterop;

namespace DynamoKv.Tests.UI.Layout;

public sealed class ScriptFailureTests : ComponentTestBase
{
    private FailingBrowser _browser = null!;

    public override async ValueTask InitializeAsync()
    {
        await base.InitializeAsync();
        _browser = new FailingBrowser(BunitContext.JSInterop.JSRuntime);
        BunitContext.Services.AddSingleton<IJSRuntime>(_browser);
    }

    [Theory]
    [InlineData("./js/motion.js")]
    [InlineData("./js/settings.js")]
    [InlineData("./js/class.js")]
    [InlineData("./js/paste.js")]
    public void The_lab_opens_without_a_script_and_loads_it_later_from_another_url(string path)
    {
        _browser.BlockedPath = path;
        BunitContext.Services.GetRequiredService<NavigationManager>().NavigateTo("/lab/main?e=30&v=ring");
        var page = BunitContext.Render<Routes>();

        page.WaitForElement("#request-value");
        Assert.Contains(ScriptFeatures.Describe(path), page.Find(".script-notice").TextContent, StringComparison.Ordinal);
        Assert.Single(BunitContext.JSInterop.Invocations["console.error"]);

        _browser.BlockedPath = null;
        Harness.Time.Advance(TimeSpan.FromSeconds(2));

        page.WaitForAssertion(() => Assert.Empty(page.FindAll(".script-notice")));
        Assert.Contains(BunitContext.JSInterop.Invocations["import"], call =>
            ((string)call.Arguments[0]!).StartsWith($"{path}?retry=", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_dismissed_notice_returns_when_the_action_fails_again()
    {
        _browser.BlockedPath = "./js/export.js";
        var notice = BunitContext.Render<ScriptNotice>();
        Task<bool> SaveAsync() =>
            notice.InvokeAsync(() => ScriptModule.CallOnceAsync(_browser, "./js/export.js", "saveText"));

        Assert.False(await SaveAsync());
        await notice.Find("button:last-child").ClickAsync(new());
        Assert.Empty(notice.FindAll(".script-notice"));
        Assert.False(await SaveAsync());
        Assert.Single(notice.FindAll(".script-notice"));

        _browser.BlockedPath = null;
        Assert.True(await SaveAsync());
        Assert.Empty(notice.FindAll(".script-notice"));
    }

    [Fact]
    public async Task A_link_that_cannot_be_copied_does_not_leave_the_lab_paused()
    {
        _browser.BlockedPath = "./js/export.js";
        BunitContext.Services.GetRequiredService<NavigationManager>().NavigateTo("/lab/main?v=ring");
        var page = BunitContext.Render<Routes>();
        var workspace = page.FindComponent<LabPage>().Instance.Workspace;

        await page.InvokeAsync(() => workspace.Keyboard.OnKeyAsync("c"));

        Assert.Single(page.FindAll(".script-notice"));
        Assert.True(workspace.Run.State.IsPlaying);
    }

    [Fact]
    public async Task A_value_that_could_not_be_read_is_not_overwritten()
    {
        await using var storage = new BrowserStorage(_browser);
        _browser.BlockedPath = "./js/settings.js";
        Assert.Null(await storage.ReadAsync("progress"));
        _browser.BlockedPath = null;

        await storage.WriteAsync("progress", "from nothing");
        Assert.Contains(BrowserStorage.RefusedWrite, ScriptFailures.Of(_browser).ShownPaths);
        await storage.ReadAsync("progress");
        await storage.WriteAsync("progress", "continued");

        Assert.Equal("continued", Assert.Single(BunitContext.JSInterop.Invocations["keepAs"]).Arguments[1]);
    }

    [Fact]
    public void Every_script_that_a_page_loads_has_a_feature_name()
    {
        string[] paths =
        [
            .. Repository.Sources.Where(file => file.IsIn("DynamoKv.Web") && file.Extension is ".cs" or ".razor")
                .SelectMany(file => file.Lines).SelectMany(line => line.Split('"'))
                .Where(text => text.StartsWith("./js/", StringComparison.Ordinal)),
        ];

        Assert.NotEmpty(paths);
        Assert.All(paths, path => Assert.NotEqual(path, ScriptFeatures.Describe(path)));
    }

    private sealed class FailingBrowser(IJSRuntime inner) : IJSRuntime
    {
        public string? BlockedPath { get; set; }

        public ValueTask<TValue> InvokeAsync<TValue>(string identifier, object?[]? args) =>
            identifier == "import" && args is [string url] && url.Split('?')[0] == BlockedPath
                ? ValueTask.FromException<TValue>(new JSException("Failed to fetch."))
                : inner.InvokeAsync<TValue>(identifier, args);

        public ValueTask<TValue> InvokeAsync<TValue>(
            string identifier, CancellationToken cancellationToken, object?[]? args) =>
            InvokeAsync<TValue>(identifier, args);
    }
}
