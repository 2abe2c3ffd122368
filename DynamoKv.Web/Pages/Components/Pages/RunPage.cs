using DynamoKv.Web.Components.Layout;
using DynamoKv.Web.Components.Panels;
using DynamoKv.Web.Components.Viewing;
using DynamoKv.Web.Components.Views;
using Microsoft.AspNetCore.Components;
using Microsoft.JSInterop;
using MudBlazor;

namespace DynamoKv.Web.Components.Pages;

/// <summary>
/// A page that shows a run at a moment. It owns the viewer; its address names the run and, while paused, the moment.
/// </summary>
public abstract partial class RunPage : ComponentBase, IAsyncDisposable
{
    private RunViewer? _viewer;

    /// <summary>The event at which to stand, as the address says it: it may be no number at all.</summary>
    [SupplyParameterFromQuery(Name = "e")]
    public string? EventWord { get; set; }

    /// <summary>The frame around the page, which holds the help.</summary>
    [CascadingParameter]
    public MainLayout? Frame { get; set; }

    [Inject]
    private protected PermittedRuns Registry { get; set; } = null!;

    [Inject]
    private protected PageRuns Runs { get; set; } = null!;

    [Inject]
    private protected NavigationManager Navigation { get; set; } = null!;

    [Inject]
    private protected AddressBar Bar { get; set; } = null!;

    [Inject]
    private protected IJSRuntime Browser { get; set; } = null!;

    [Inject]
    private protected BrowserPresence Presence { get; set; } = null!;

    [Inject]
    private protected ISnackbar Notices { get; set; } = null!;

    [Inject]
    private protected TimeProvider Time { get; set; } = null!;

    /// <summary>The event at which to stand, paused; null: now, playing.</summary>
    private protected long? Event =>
        long.TryParse(EventWord, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var number) ? number : null;

    private protected bool HasRun => _viewer is not null;

    private protected RunViewer Viewer => _viewer ?? throw new InvalidOperationException("No run is open on this page.");

    private protected ViewerState State => Viewer.State;

    private protected IClusterSession Session => Viewer.Session;

    /// <summary>What is chosen.</summary>
    private protected Selection Chosen { get; set; } = Selection.None;

    /// <summary>The contexts that reads have brought back.</summary>
    private protected ContextMemory Contexts { get; private set; } = new();

    /// <summary>What nodes say of themselves now.</summary>
    private protected IReadOnlyList<NodeSnapshot> Accounts { get; private set; } = [];

    /// <summary>The form that asks the cluster.</summary>
    private protected RequestPanel? Form { get; set; }

    private protected bool IsTable { get; set; }

    /// <summary>
    /// At the head of a simulation, the next step is one of the run itself: why it can't be made from here; null: it
    /// can.
    /// </summary>
    private protected string? WhyNoStep => Session.Controls is not null && State.IsAtHead ? Session.Limits.Speed : null;

    /// <summary>Whether the name of a live cluster was typed.</summary>
    private protected bool IsOpen { get; set; }

    /// <summary>Whether this is a simulation in which anything can be broken from here.</summary>
    private protected bool CanAct => Session.Controls is not null && Session.Limits.Faults is null;

    /// <summary>
    /// Whether the speed on show can be changed: that of the run, or of the replay of a run that can't be controlled.
    /// </summary>
    private protected bool HasSpeed => Session.Controls is null ? !State.IsLive : Session.Limits.Speed is null;

    private protected bool IsLive => Session.Mode == SessionMode.Live;

    private protected bool CanCommand => (Session.Controls is not null || IsLive) && WhyNoCommands is null;

    /// <summary>Why no value can be written or deleted from here; null: it can.</summary>
    private protected string? WhyNot => WhyClosed ?? Session.Limits.Values;

    /// <summary>Why no node can be commanded from here; null: it can.</summary>
    private protected string? WhyNoCommands => WhyClosed ?? Session.Limits.Commands;

    /// <summary>A live cluster is changed only by who has typed its name.</summary>
    private string? WhyClosed => IsOpen ? null : Session.Limits.Writes;

    private protected string? Health => Chosen.Node is { } id && State.Snapshot.Nodes.ContainsKey(id)
        ? HealthSentence.Of(Session, State.Snapshot, id, Accounts.FirstOrDefault(account => account.Self == id), State.Now)
        : null;

    /// <summary>The address of the run as it is shown, without a moment.</summary>
    protected abstract string Address();

    /// <summary>The address of the moment of an event.</summary>
    public abstract string LinkTo(long eventNumber);

    /// <summary>
    /// Whether the browser is at another page already. A browser that is slow to draw keeps this one for a moment,
    /// without what only its own address said: whatever it would do then brings back somebody who has left.
    /// </summary>
    private protected bool IsLeft =>
        !string.Equals(PageAt(Address()), PageAt(Navigation.Uri), StringComparison.OrdinalIgnoreCase);

    private string PageAt(string address) =>
        Uri.UnescapeDataString(Navigation.ToAbsoluteUri(address).AbsolutePath).TrimEnd('/');

    /// <summary>Shows a run; null: there is none.</summary>
    private protected void Show(IClusterSession? session)
    {
        if (session is not null && session == _viewer?.Session)
        {
            if (Event is { } number && number != State.Cursor && !Bar.IsEcho)
            {
                _viewer.Seek(number);
            }

            return;
        }

        _shows += session is not null && session == _forked ? 0 : 1;
        _viewer?.Dispose();
        _viewer = session is null ? null : new RunViewer(session, Time, Event);
        Contexts = session is null ? new ContextMemory() : MemoryOf(session);
        Forget();
        FollowStory();
    }

    /// <summary>Another run is on show: what was remembered of the last one is nothing any more.</summary>
    protected virtual void Forget() => Chosen = Selection.None;

    /// <summary>What the person at the page knows of the keys of a run: nothing, as a new client.</summary>
    private protected virtual ContextMemory MemoryOf(IClusterSession session) => new();

    /// <summary>After the cursor moved.</summary>
    protected virtual void Follow()
    {
    }

    /// <summary>Pictures become tables, and back.</summary>
    protected virtual void ToggleTable() => IsTable = !IsTable;

    /// <summary>Escape was pressed.</summary>
    protected virtual void LetGo()
    {
    }

    private void FollowStory()
    {
        if (_viewer is not null)
        {
            Contexts.Now = State.Cursor;
            Accounts = [.. Session.Current.Head.Nodes.Keys.Select(Session.Inspect).OfType<NodeSnapshot>()];
            Follow();
        }
    }

    /// <summary>Where a fork is shown.</summary>
    private protected virtual string ForkAddress(IClusterSession fork) => PathOf(fork);

    /// <summary>The page of a run.</summary>
    private protected static string PathOf(IClusterSession session) =>
        TextTemplate.Fill("lab/{0}", Uri.EscapeDataString(session.Name));
}
