using System.Text.Json;
using DynamoKv.Web.Sessions.Experiments;
using DynamoKv.Web.Sessions.Simulation;
using Microsoft.JSInterop;

namespace DynamoKv.Web.Wasm;

/// <summary>Downloads a run if it was published with the site, and otherwise simulates it in a Web Worker.</summary>
internal sealed class BrowserPreviewRunner : IPreviewRunner
{
    /// <summary>Limits memory, because each worker has its own runtime and heap.</summary>
    private const int MaxWorkers = 4;

    private readonly Lazy<Task<IJSObjectReference>> _module;
    private readonly PrecomputedRuns _precomputed;
    private Task _lastRunInPage = Task.CompletedTask;
    private int _lastRunId;

    public BrowserPreviewRunner(IJSRuntime browser)
    {
        _module = new(() => browser.InvokeAsync<IJSObjectReference>("import", "./js/static/experiments.js").AsTask());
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
    private async Task<PreviewRunResult?> RunInWorkerAsync(PreviewRun run)
    {
        var module = await _module.Value;
        var id = ++_lastRunId;
        var request = JsonSerializer.Serialize(
            PreviewRunRequest.Create(run.Cell, run.Key.Seed), PreviewJson.Default.PreviewRunRequest);
        var response = module.InvokeAsync<byte[]?>("run", id, request).AsTask();
        if (await Task.WhenAny(response, run.Canceled) != response)
        {
            await module.InvokeVoidAsync("cancel", id);
        }

        var json = await response;
        return json is null ? null : JsonSerializer.Deserialize(json, PreviewJson.Default.PreviewRunResult);
    }

    private async Task<byte[]?> DownloadAsync(string path) =>
        await (await _module.Value).InvokeAsync<byte[]?>("download", path);
}
