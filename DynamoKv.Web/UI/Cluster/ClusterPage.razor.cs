using DynamoKv.Web.Sessions.Registry;
using DynamoKv.Web.UI.Player.Runs;
using DynamoKv.Web.UI.Player.Workspace;
using DynamoKv.Web.UI.Shared.Shortcuts;

namespace DynamoKv.Web.UI.Cluster;

/// <summary>Shows the current state of a cluster. It has no history view, and so no playback shortcuts.</summary>
public sealed partial class ClusterPage : IAsyncDisposable
{
    private const string OverviewPath = "cluster";
    private const string MembershipPath = "cluster/membership";
    private const string RepairsPath = "cluster/repairs";

    private string _path = OverviewPath;
    private bool _needsRunInUrl;

    /// <summary>The name of the run. If it is missing or closed, the page shows the run that was last open.</summary>
    [SupplyParameterFromQuery(Name = "run")] public string? RunQuery { get; set; }

    [SupplyParameterFromQuery(Name = "start")] public string? StartQuery { get; set; }

    [CascadingParameter] public KeyboardMap Keys { get; set; } = KeyboardMap.Default;

    [CascadingParameter] public PageShell? Shell { get; set; }

    private RunWorkspace Workspace { get; set; } = null!;

    private IClusterSession Session => Workspace.Run.Session;

    private RunPermissions Permissions => Workspace.Permissions;

    public ValueTask DisposeAsync() => Workspace.DisposeAsync();

    protected override void OnInitialized()
    {
        Workspace = RunWorkspace.Create(
            Services, new(StateHasChanged, InvokeAsync, DispatchExceptionAsync, _ => BuildUrl(Session)));
        Workspace.Forker.OnForkCreated = BuildUrl;
    }

    protected override void OnParametersSet()
    {
        var path = Navigation.GetCurrentPath().Trim('/').ToLowerInvariant();
        _path = path is OverviewPath or MembershipPath or RepairsPath ? path : _path;
        if (!Workspace.Run.IsOpen || !Workspace.Url.HasLeftPage)
        {
            Workspace.Run.Show(RunChoice.SelectLastShown(RunQuery), null);
            _needsRunInUrl = RunQuery is null ? !IsDefault(Session) : RunQuery != Session.Name;
        }
    }

    protected override Task OnAfterRenderAsync(bool firstRender)
    {
        if (_needsRunInUrl)
        {
            _needsRunInUrl = false;
            Workspace.Url.Sync(); // A reload then shows the same run.
        }

        return firstRender ? Workspace.StartAsync(() => Keys, Shell) : Task.CompletedTask;
    }

    /// <summary>On a shared simulator, an address without a run opens the visitor's own, not the main run.</summary>
    private bool IsDefault(IRunInfo run) =>
        run.Name == RunRegistry.MainName && (Workspace.Run.IsLive || !RunChoice.IsMultiUser);

    private string BuildUrl(IRunInfo run) =>
        IsDefault(run) ? _path : $"{_path}?run={Uri.EscapeDataString(run.Name)}";
}
