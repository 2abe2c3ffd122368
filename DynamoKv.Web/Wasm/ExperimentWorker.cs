using System.Diagnostics;
using System.Runtime.InteropServices.JavaScript;
using System.Runtime.Versioning;
using System.Text.Json;
using DynamoKv.Web.Sessions.Experiments;

namespace DynamoKv.Web.Wasm;

/// <summary>The methods that a Web Worker calls. Each worker has its own runtime, and one run at a time.</summary>
[SupportedOSPlatform("browser")]
internal static partial class ExperimentWorker
{
    private static PreviewSimulation? Simulation { get; set; }

    /// <summary>Starts the run that a serialized <see cref="PreviewRunRequest"/> describes.</summary>
    [JSExport]
    public static void Start(string request) => Simulation =
        JsonSerializer.Deserialize(request, PreviewJson.Default.PreviewRunRequest)!.Start(PreviewLimits.StaticSite);

    /// <summary>Returns the serialized <see cref="PreviewRunResult"/>, or null if the run needs more time.</summary>
    [JSExport]
    public static string? Advance(int milliseconds)
    {
        var stopwatch = Stopwatch.StartNew();
        var result = Simulation!.RunUntil(() => stopwatch.ElapsedMilliseconds >= milliseconds);
        return result is null ? null : JsonSerializer.Serialize(result, PreviewJson.Default.PreviewRunResult);
    }

    [JSExport]
    public static void Stop()
    {
        Simulation?.Dispose();
        Simulation = null;
    }
}
