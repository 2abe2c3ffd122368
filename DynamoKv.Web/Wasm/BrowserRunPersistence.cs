using DynamoKv.Web.Sessions.Contracts;
using DynamoKv.Web.Sessions.Export;
using DynamoKv.Web.Sessions.Links;
using DynamoKv.Web.Sessions.Registry;
using DynamoKv.Web.Sessions.Simulation;
using DynamoKv.Web.UI.Shared.Interop;
using Microsoft.AspNetCore.Components;
using Microsoft.JSInterop;

namespace DynamoKv.Web.Wasm;

/// <summary>
/// Saves the parameters needed to recreate the static site's runs after a reload. The URL holds the current run's
/// parameters for sharing, and the tab's storage holds those of all open runs.
/// </summary>
internal sealed class BrowserRunPersistence(SimulationOptions options, RunRegistry runs, RunRecipeConverter recipes, IReplayPageRenderer replays, NavigationManager navigation, IJSRuntime browser)
{
    private static readonly TimeSpan SaveInterval = TimeSpan.FromSeconds(1);

    private readonly Dictionary<string, (SimulationSession Run, int Acts, RunRecipe Recipe)> _recipeCache = new(StringComparer.Ordinal);
    private readonly ScriptModule _script = new(browser, "./js/static/keeper.js");
    private KeptRun[] _deferredRuns = [];
    private string _lastSavedJson = "";

    /// <summary>Restores the runs named in the URL to their last positions in this tab.</summary>
    /// <returns>An error message if the URL's run cannot be restored; otherwise, null.</returns>
    public async Task<string?> RestoreLinkedRunsAsync(Action<double> reportProgress)
    {
        var exporter = DotNetObjectReference.Create(new BrowserRunExporter(runs, replays, _script));
        await ScriptFailures.Of(browser).KeepTryingAsync(() => _script.CallAsync("hearDownloads", exporter));
        var saved = KeptRunJson.Deserialize((await _script.CallAsync<string?>("read")).Value);
        var link = RunLink.Parse(navigation.ToBaseRelativePath(navigation.Uri));
        var before = saved.FirstOrDefault(run => run.Name == link.Run);
        var isSame = before is not null && (link.Recipe == before.Recipe || link.Recipe == RunRecipe.Default);
        var target = isSame ? before! with { Head = Math.Max(before.Head, link.Event ?? 0) } : new KeptRun(link.Run, link.Recipe, link.Event ?? 0, SimulationOptions.DefaultSpeed);
        var problem = await TryRestoreAsync(target, reportProgress);
        foreach (var compared in saved.Where(run => run.Name != link.Run && IsNamedInUrl(run)))
        {
            await TryRestoreAsync(compared, reportProgress);
        }

        _deferredRuns = [.. saved.Where(run => run.Name != link.Run && !IsNamedInUrl(run))];
        return problem;
    }

    /// <summary>Restores the tab's other runs, then keeps the URL and storage current until the page closes.</summary>
    public async Task RunSaveLoopAsync()
    {
        await ScriptFailures.Of(browser).KeepTryingAsync(() => _script.CallAsync("keepPage"));
        foreach (var other in _deferredRuns)
        {
            await TryRestoreAsync(other, _ => { });
        }

        navigation.LocationChanged += (_, _) => _ = SaveStateAsync();
        using var timer = new PeriodicTimer(SaveInterval);
        do
        {
            await SaveStateAsync();
        }
        while (await timer.WaitForNextTickAsync());
    }

    private bool IsNamedInUrl(KeptRun run) => navigation.Uri.Contains($"={run.Name}", StringComparison.Ordinal);

    private async Task SaveStateAsync()
    {
        var open = runs.All.OfType<SimulationSession>().Where(run => !run.IsTemporary).ToArray();
        var url = navigation.ToBaseRelativePath(navigation.Uri);
        var named = RunLink.ShowsRun(url) ? RunLink.Parse(url).Run : null;
        var shown = open.FirstOrDefault(run => run.Name == named);
        var text = KeptRunJson.Serialize([.. open.Select(run => new KeptRun(run.Name, GetRecipe(run), run.Current.Playback.LastEvent, run.Current.Playback.Speed))]);
        var recipe = named is null ? null : shown is null ? "" : GetRecipe(shown).ToQueryString();
        if (_script.IsLoaded
            && await _script.CallAsync("keep", text == _lastSavedJson ? null : text, navigation.Uri, recipe))
        {
            _lastSavedJson = text;
        }
    }

    private RunRecipe GetRecipe(SimulationSession run)
    {
        if (!_recipeCache.TryGetValue(run.Name, out var cached) || cached.Run != run || cached.Acts != run.InterventionCount)
        {
            cached = (run, run.InterventionCount, recipes.CreateRecipe(run));
            _recipeCache[run.Name] = cached;
        }

        return cached.Recipe;
    }

    private async Task<string?> TryRestoreAsync(KeptRun target, Action<double> reportProgress)
    {
        try
        {
            if (target.Recipe == RunRecipe.Default && target.Name != RunRegistry.MainName)
            {
                return null; // The page reports that the run does not exist.
            }

            // A link to an event that names no scenario refers to the demo of version 0.1.0, not to the default run.
            var run = target.Recipe == RunRecipe.Default && target.Head == 0
                ? runs.Main
                : runs.RestartFromScenario(target.Name, recipes.ToScenario(target.Recipe));
            run.Controls!.SetSpeed(target.Speed);
            // Stop just below the log size limit, because reaching it would replace the run.
            await RunFastForwarder.AdvanceToEventAsync(run, Math.Min(target.Head, options.MaxLogEntries - 1), reportProgress);
            return null;
        }
        catch (Exception exception) when (exception is InvalidDataException or RunLimitException or ArgumentException)
        {
            return exception.Message;
        }
    }
}
