using DynamoKv.Web.Sessions.Links;
using DynamoKv.Web.Sessions.Registry;
using DynamoKv.Web.UI.Player.Captions;
using DynamoKv.Web.UI.Player.Workspace;
using DynamoKv.Web.UI.Shared.Shortcuts;
using DynamoKv.Web.UI.Views;
using DynamoKv.Web.UI.Views.Catalog;

namespace DynamoKv.Web.UI.Lab.Pictures;

/// <summary>Shows only the views of a run, for a Lab URL that has the <c>picture</c> parameter.</summary>
public sealed partial class PicturePage : IAsyncDisposable
{
    private SubjectSelector _subject = null!;
    private ViewArrangement _views = null!;
    private WorkspaceViewHost _viewHost = null!;
    private CaptionSelector _captions = null!;
    private RunLink _link = null!;
    private long? _startEvent;

    [Parameter] public string Run { get; set; } = string.Empty;

    [SupplyParameterFromQuery(Name = "v")] public string? ViewsQuery { get; set; }
    [SupplyParameterFromQuery(Name = "sel")] public string? SelectionQuery { get; set; }
    [SupplyParameterFromQuery(Name = "k")] public string? KeyQuery { get; set; }
    [CascadingParameter] public KeyboardMap Keys { get; set; } = KeyboardMap.Default;

    internal RunWorkspace Workspace { get; private set; } = null!;
    private IClusterSession Session => Workspace.Run.Session;
    private ViewerState State => Workspace.Run.State;
    private bool IsEmbedded => _link.Picture == PictureMode.Embed;
    private string PlayLabel => State.IsPlaying ? PlaybackText.Pause : PlaybackText.Play;

    private string LabUrl =>
        (CreateUrl(!Workspace.Run.IsOpen ? _link.Event : State.IsPlaying ? null : State.Cursor) with { Picture = null })
        .Format();

    public ValueTask DisposeAsync() => Workspace.DisposeAsync();

    protected override void OnInitialized()
    {
        _link = ReadLink();
        _captions = new CaptionSelector(Time);
        Workspace = RunWorkspace.Create(
            Services, new(StateHasChanged, InvokeAsync, DispatchExceptionAsync, number => CreateUrl(number).Format()));
        _subject = new SubjectSelector(Time, Workspace.Run.RequestTracker);
        _views = new ViewArrangement(Workspace.Run, Workspace.Url, StateHasChanged);
        _viewHost = WorkspaceViewHost.Attach(Workspace, _views);
        Workspace.Run.Replaced += () =>
            _startEvent = _link.Event is null || !Workspace.Run.IsOpen ? null : State.Cursor;
        Workspace.Permissions.GetRestrictionReason = _ => IsEmbedded ? PictureText.ReadOnly : null;
        Workspace.Forker.OnForkCreated = fork => (CreateUrl(null) with { Branch = fork.Name }).Format();
        Workspace.Keyboard.EscapePressed += ReturnToLab;
    }

    protected override void OnParametersSet()
    {
        // The page briefly outlives a navigation to another page.
        if (ReadLink() is not { Picture: not null } link)
        {
            return;
        }

        _link = link;
        if (Run == HomeRunSelector.OwnRunAlias)
        {
            var own = DefaultRun.SelectRun(null, linksToEvent: false);
            Workspace.Url.NavigateTo((CreateUrl(null) with { Run = own.Name, Branch = null }).Format(), replace: true);
            return;
        }

        Workspace.Run.Show(Runs.Find(link.Run), link.Event);
        _views.ReadQuery(ViewsQuery, SelectionQuery, KeyQuery);
    }

    protected override Task OnAfterRenderAsync(bool firstRender) =>
        firstRender ? Workspace.StartAsync(() => Keys, shell: null) : Task.CompletedTask;

    private RunLink ReadLink() => RunLink.Parse(Navigation.ToBaseRelativePath(Navigation.Uri));

    private LabUrl CreateUrl(long? eventNumber) =>
        new(Run, _link.Run == Run ? null : _link.Run, eventNumber, _views.VisibleViews, Workspace.Run.Selection)
        {
            Picture = _link.Picture,
            Recipe = IsEmbedded ? _link.Recipe.ToQueryString() : "",
        };

    private ViewContext CreateViewContext(ViewKind kind)
    {
        var context = _viewHost.CreateViewContext(kind) with
        {
            Stage = StageOptions.Default,
            DefaultKey = _subject.Key,
            DefaultOperation = _subject.Operation,
        };
        return !IsEmbedded ? context : context with
        {
            HasTools = false,
            ActionsDisabledReason = PictureText.ReadOnly,
            WritesDisabledReason = PictureText.ReadOnly,
            CommandsDisabledReason = PictureText.ReadOnly,
        };
    }

    private void ReturnToLab()
    {
        if (!IsEmbedded)
        {
            Workspace.Url.NavigateTo(LabUrl);
        }
    }
}
