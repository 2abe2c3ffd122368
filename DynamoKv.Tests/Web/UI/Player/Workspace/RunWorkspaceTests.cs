using Bunit;
using DynamoKv.Engine.Lessons.Steps;
using DynamoKv.Tests.Sessions;
using DynamoKv.Web.UI.Home;
using DynamoKv.Web.UI.Player.Workspace;
using DynamoKv.Web.UI.Shared.Shortcuts;
using Microsoft.JSInterop;

namespace DynamoKv.Tests.UI.Player.Workspace;

/// <summary>Tests the workspace services that pages share, using the home page as the host.</summary>
public sealed class RunWorkspaceTests : ComponentTestBase
{
    [Fact]
    public void Page_script_can_invoke_the_key_handler()
    {
        var module = BunitContext.JSInterop.SetupModule("./js/page.js");
        module.Mode = JSRuntimeMode.Loose;
        var page = BunitContext.Render<HomePage>();

        var argument = Assert.Single(module.Invocations["listen"]).Arguments[0];
        var receiver = Assert.IsType<DotNetObjectReference<KeyboardShortcuts>>(argument).Value;
        Assert.Same(page.Instance.Workspace.Keyboard, receiver);
        Assert.True(receiver.GetType().GetMethod("OnKeyAsync")!.IsDefined(typeof(JSInvokableAttribute), false));
    }

    [Fact]
    public async Task Binding_a_shortcut_again_replaces_its_handler()
    {
        var page = BunitContext.Render<HomePage>();
        var workspace = page.Instance.Workspace;
        var presses = 0;
        workspace.Keyboard.Bind(ShortcutAction.PlayPause, () => presses++);

        await page.InvokeAsync(() => workspace.Keyboard.OnKeyAsync(" "));

        Assert.Equal(1, presses);
        Assert.True(workspace.Run.State.IsPlaying);
    }

    [Fact]
    public async Task A_restricted_request_is_rejected_with_a_reason()
    {
        var page = BunitContext.Render<HomePage>();
        var workspace = page.Instance.Workspace;
        workspace.Permissions.GetRestrictionReason = kind => kind == ActKind.Put ? "Read only." : null;

        var error = await Assert.ThrowsAsync<InvalidOperationException>(
            () => page.InvokeAsync(() => workspace.Requests.SubmitAsync(null, SessionTestHarness.CreatePut("k", "v"))));

        Assert.Equal("Read only.", error.Message);
        Assert.True(workspace.Permissions.AllowsAny(ActKind.Put, ActKind.Get));
    }

    [Fact]
    public async Task Disposal_cancels_started_operations_and_waits_for_them()
    {
        var page = BunitContext.Render<HomePage>();
        var workspace = page.Instance.Workspace;
        var operation = new TaskCompletionSource();
        var canceled = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        using var registration = workspace.Tasks.PageClosedToken.Register(canceled.SetResult);
        await page.InvokeAsync(() => workspace.Tasks.Start(() => operation.Task));

        var disposal = page.InvokeAsync(() => workspace.DisposeAsync().AsTask());
        await canceled.Task;
        Assert.False(disposal.IsCompleted);

        operation.SetResult();
        await disposal;
    }
}
