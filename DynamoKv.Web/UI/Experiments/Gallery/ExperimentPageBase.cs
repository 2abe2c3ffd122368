using DynamoKv.Web.Sessions.Experiments;

namespace DynamoKv.Web.UI.Experiments.Gallery;

/// <summary>The base class for pages that show experiments and refresh while experiments run.</summary>
public abstract class ExperimentPageBase : ComponentBase, IDisposable
{
    [Inject]
    private IServiceProvider Services { get; set; } = null!;

    /// <summary>The experiment scheduler, or null if this server does not run experiments.</summary>
    protected ExperimentScheduler? Scheduler { get; private set; }

    /// <inheritdoc/>
    public void Dispose()
    {
        GC.SuppressFinalize(this);
        if (Scheduler is { } scheduler)
        {
            scheduler.Changed -= OnChanged;
        }
    }

    /// <inheritdoc/>
    protected override void OnInitialized()
    {
        Scheduler = Services.GetService<ExperimentScheduler>();
        if (Scheduler is { } scheduler)
        {
            scheduler.Changed += OnChanged;
        }
    }

    /// <inheritdoc/>
    protected override void OnParametersSet() => Load();

    protected abstract void Load();

    private void OnChanged() => _ = InvokeAsync(() =>
    {
        Load();
        StateHasChanged();
    });
}
