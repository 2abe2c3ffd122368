using DynamoKv.Web.Sessions.Access;
using DynamoKv.Web.Sessions.Registry;
using DynamoKv.Web.UI.Player.Commands;
using DynamoKv.Web.UI.Player.Faults;
using DynamoKv.Web.UI.Player.Playback;
using DynamoKv.Web.UI.Player.Requests;
using DynamoKv.Web.UI.Player.Runs;
using DynamoKv.Web.UI.Shared.Interop;
using DynamoKv.Web.UI.Shared.Shortcuts;
using DynamoKv.Web.UI.Views.Ring.Actions;
using Microsoft.JSInterop;
using MudBlazor;

namespace DynamoKv.Web.UI.Player.Workspace;

/// <summary>
/// Creates, starts and disposes the services used by a page that displays a run. Each page owns one workspace. The
/// services are not thread-safe and must be used on the renderer's synchronization context.
/// </summary>
internal sealed class RunWorkspace : IAsyncDisposable
{
    private readonly BrowserScript _script = new("./js/page.js", "listen");
    private readonly Func<Exception, Task> _dispatchException;
    private Task _frameLoopTask = Task.CompletedTask;

    public RunWorkspace(
        RunPageCallbacks page, AuthorizedRunRegistry registry, PageRunTracker runs, RunContextRegistry contexts, IVisitorAccessor visitor,
        NavigationManager navigation, BrowserUrlSync addressBar, IJSRuntime browser, BrowserPresence presence,
        ISnackbar snackbar, TimeProvider time)
    {
        _dispatchException = page.DispatchExceptionAsync;
        Tasks = new PageTaskRunner(snackbar, page.DispatchExceptionAsync);
        Run = new DisplayedRun(addressBar, time);
        Url = new PageUrl(Run, navigation, addressBar, page.BuildUrl);
        Permissions = new RunPermissions(Run, visitor);
        Playback = new PlaybackController(Run, Url, Tasks);
        Forker = new RunForker(Run, Url, Tasks, registry, runs, contexts, page);
        Requests = new RequestSender(Run, Permissions, Forker, Tasks);
        Faults = new FaultInjector(Run, Permissions, Forker, Tasks, visitor);
        Commands = new NodeCommandSender(Run, Permissions, Forker, Faults, Tasks);
        FrameLoop = new FrameLoop(Run, Requests, runs, presence, time, page.Render);
        Keyboard = new KeyboardShortcuts(Run, _script, browser, page.Render);
        Focus = new PageFocus(_script);
        Clipboard = new DiagramClipboard(Run, Tasks, browser);
        Run.Replaced += () =>
        {
            // The dashboard lets time pass, which would disturb the scripted run of a lesson or a challenge.
            if (Run.IsOpen && navigation.GetCurrentPath().Split('/')[1] is "" or "lab")
            {
                runs.RememberShown(Run.Session);
            }
        };
    }

    public PageTaskRunner Tasks { get; }
    public DisplayedRun Run { get; }
    public PageUrl Url { get; }
    public RunPermissions Permissions { get; }
    public PlaybackController Playback { get; }
    public RunForker Forker { get; }
    public RequestSender Requests { get; }
    public FaultInjector Faults { get; }
    public NodeCommandSender Commands { get; }
    public FrameLoop FrameLoop { get; }
    public KeyboardShortcuts Keyboard { get; }
    public PageFocus Focus { get; }
    public DiagramClipboard Clipboard { get; }

    public static RunWorkspace Create(IServiceProvider services, RunPageCallbacks page) =>
        ActivatorUtilities.CreateInstance<RunWorkspace>(services, page);

    public NodeMenuTools CreateNodeMenuTools(SendThroughNode send) => new(
        send,
        CanGet: () => Run.Session.Restrictions.ReadsDisabledReason is null,
        CanPut: () => Permissions.WritesDisabledReason is null,
        CanApplyActions: () => Permissions.CanApplyActions);

    /// <summary>Binds the shortcuts for playback, node faults and form fields.</summary>
    /// <param name="focusField">Moves the focus to the form field with the given ID.</param>
    public void BindShortcuts(Func<string, Task> focusField)
    {
        Keyboard.Bind(ShortcutAction.Partition, _ => focusField(FaultPanel.PartitionFieldId));
        Keyboard.Bind(ShortcutAction.Link, _ => focusField(FaultPanel.NetworkFieldId));
        Keyboard.Bind(ShortcutAction.Put, _ => focusField(RequestPanel.ValueFieldId));
        Keyboard.Bind(ShortcutAction.Get, _ => focusField(RequestPanel.KeyFieldId));
        Keyboard.Bind(ShortcutAction.Search, _ => focusField(RequestPanel.KeyFieldId));
        Keyboard.Bind(ShortcutAction.PlayPause, Playback.TogglePlayback);
        Keyboard.Bind(ShortcutAction.StepBack, Playback.StepBack);
        Keyboard.Bind(ShortcutAction.StepForward, Playback.StepForward);
        Keyboard.Bind(ShortcutAction.ToStart, () => Playback.Seek(0));
        Keyboard.Bind(ShortcutAction.ToNow, Playback.JumpToLatest);
        Keyboard.Bind(ShortcutAction.Slower, () => Playback.SetSpeed(PlaybackSpeeds.GetNextSlower(Run.State.Speed)));
        Keyboard.Bind(ShortcutAction.Faster, () => Playback.SetSpeed(PlaybackSpeeds.GetNextFaster(Run.State.Speed)));
        Keyboard.Bind(ShortcutAction.Crash, () => Faults.ApplyToSelectedNode(NodeToggleActions.CrashOrRestart));
        Keyboard.Bind(ShortcutAction.PauseNode, () => Faults.ApplyToSelectedNode(NodeToggleActions.PauseOrResume));
    }

    /// <summary>Starts the frame loop and the keyboard listener. Call once, after the first render.</summary>
    public Task StartAsync(Func<KeyboardMap> keys, PageShell? shell)
    {
        _frameLoopTask = RunFrameLoopAsync();
        return Keyboard.ListenAsync(keys, shell);
    }

    /// <summary>Waits for the frame loop and pending tasks first, because both still use the run.</summary>
    public async ValueTask DisposeAsync()
    {
        await Tasks.CancelAsync();
        await _frameLoopTask;
        await Tasks.PendingOperations;
        Run.Dispose();
        await _script.DisposeAsync();
        Tasks.Dispose();
    }

    /// <summary>Passes an exception to the page, which would otherwise freeze without a message.</summary>
    private async Task RunFrameLoopAsync()
    {
        try
        {
            await FrameLoop.RunAsync(Tasks.PageClosedToken);
        }
        catch (Exception error) when (!Tasks.PageClosedToken.IsCancellationRequested)
        {
            await _dispatchException(error);
        }
    }
}
