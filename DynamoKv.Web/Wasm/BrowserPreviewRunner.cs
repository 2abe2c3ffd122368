using System.Diagnostics.CodeAnalysis;
using System.Text.Json;
using DynamoKv.Web.Sessions.Experiments;
using DynamoKv.Web.Sessions.Simulation;
using DynamoKv.Web.UI.Shared.Interop;
using Microsoft.JSInterop;

namespace DynamoKv.Web.Wasm;

/// <summary>Downloads a run if it was published with the site, and otherwise simulates it in a Web Worker.</summary>
internal sealed class BrowserPreviewRunner : IPreviewRunner
{
    /// <summary>Limits memory, because each worker has its own runtime and heap.</summary>
    private const int MaxWorkers = 4;

    private readonly ScriptModule _script;
    private readonly PrecomputedRuns _precomputed;
    private Task _lastRunInPage = Task.CompletedTask;
    private int _lastRunId;

    public BrowserPreviewRunner(IJSRuntime browser)
    {
        _script = new ScriptModule(browser, "./js/static/experiments.js");
        _precomputed = new PrecomputedRuns(DownloadAsync);
        Concurrency = ChooseWorkerCount((IJSInProcessRuntime)browser);
    }

    public int Concurrency { get; }

    public async Task<PreviewRunResult?> RunAsync(PreviewRun run)
    {
        if (await _precomputed.FindAsync(run.Key) is { } metrics)
        {
            return new PreviewRunResult(metrics, Events: 0);
        }

        var result = await RunInWorkerAsync(run);
        if (result is not null || run.IsCanceled)
        {
            return result;
        }

        var inPage = RunInPageAsync(run, _lastRunInPage);
        _lastRunInPage = inPage;
        return await inPage;
    }

    /// <summary>Phones and tablets report many cores, but close a tab that uses the memory of several runtimes.</summary>
    [SuppressMessage("Usage", "BL0016", Justification = "Every browser has these members, and no script is loaded.")]
    private static int ChooseWorkerCount(IJSInProcessRuntime browser)
    {
        using var touchScreen = browser.Invoke<IJSInProcessObjectReference>("matchMedia", "(pointer: coarse)");
        return touchScreen.GetValue<bool>("matches")
            ? 1
            : Math.Clamp(browser.GetValue<int>("navigator.hardwareConcurrency"), 1, MaxWorkers);
    }

    /// <summary>Serves browsers without module workers. Runs take turns, because they share one heap.</summary>
    private static async Task<PreviewRunResult?> RunInPageAsync(PreviewRun run, Task previous)
    {
        await previous.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        using var simulation = new PreviewSimulation(run.Cell, run.Key.Seed, PreviewLimits.StaticSite);
        var timeSlicer = new TimeSlicer();
        PreviewRunResult? result = null;
        while (result is null && !run.IsCanceled)
        {
            result = simulation.RunUntil(() => timeSlicer.IsSliceExpired);
            await timeSlicer.YieldIfDueAsync(CancellationToken.None);
        }

        return result;
    }

    /// <summary>Returns null if the run was canceled, or if the browser cannot start a worker.</summary>
    [SuppressMessage("Usage", "BL0016", Justification = "The exception is the run's error, which the page shows.")]
    private async Task<PreviewRunResult?> RunInWorkerAsync(PreviewRun run)
    {
        if (await _script.LoadAsync() is not { } module)
        {
            return null;
        }

        var id = ++_lastRunId;
        var request = JsonSerializer.Serialize(
            PreviewRunRequest.Create(run.Cell, run.Key.Seed), PreviewJson.Default.PreviewRunRequest);
        var response = module.InvokeAsync<byte[]?>("run", id, request).AsTask();
        if (await Task.WhenAny(response, run.Canceled) != response)
        {
            await _script.CallAsync("cancel", id);
        }

        var json = await response;
        return json is null ? null : JsonSerializer.Deserialize(json, PreviewJson.Default.PreviewRunResult);
    }

    private async Task<byte[]?> DownloadAsync(string path) =>
        (await _script.CallAsync<byte[]?>("download", path)).Value;
}
