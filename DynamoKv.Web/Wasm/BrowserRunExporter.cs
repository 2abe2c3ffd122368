using System.Buffers;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Reports;
using DynamoKv.Engine.Simulation.Logging;
using DynamoKv.Web.Sessions.Export;
using DynamoKv.Web.Sessions.Registry;
using DynamoKv.Web.Sessions.Simulation;
using DynamoKv.Web.UI.Shared.Interop;
using Microsoft.JSInterop;

namespace DynamoKv.Web.Wasm;

/// <summary>Generates run exports in the browser, because the static site has no API to download them from.</summary>
internal sealed class BrowserRunExporter(IRunRegistry runs, IReplayPageRenderer replayRenderer, ScriptModule script)
{
    /// <summary>Called from JavaScript to download a run.</summary>
    /// <param name="format">The export format, as named in the API: log, scenario, shiviz or html.</param>
    [JSInvokable]
    public async Task SaveAsync(string name, string format)
    {
        if (runs.Find(name) is not { } run)
        {
            return; // The page already shows that the run is closed.
        }

        var source = RunExportSource.From(run);
        var (extension, type, bytes) = format switch
        {
            "log" => ("ndjson", "application/x-ndjson", await ExportLogAsync(source)),
            "shiviz" => ("shiviz.txt", "text/plain", ExportShiviz(source)),
            "html" => ("html", "text/html", Encoding.UTF8.GetBytes(replayRenderer.Render(run))),
            _ => ("yaml", "application/yaml", Encoding.UTF8.GetBytes(source.AddHeaderComment(ScenarioWriter.Write(run.SaveAsScenario()!)))),
        };
        await script.CallAsync("save", $"{source.FileName}.{extension}", type, bytes);
    }

    private static async Task<byte[]> ExportLogAsync(RunExportSource source)
    {
        var lines = new ArrayBufferWriter<byte>();
        var timeSlicer = new TimeSlicer();
        foreach (var entry in source.ReadEvents(1))
        {
            LogLine.Write(lines, entry);
            lines.Write("\n"u8);
            await timeSlicer.YieldIfDueAsync(CancellationToken.None);
        }

        return lines.WrittenSpan.ToArray();
    }

    private static byte[] ExportShiviz(RunExportSource source)
    {
        using var bytes = new MemoryStream();
        using (var text = new StreamWriter(bytes, new UTF8Encoding(encoderShouldEmitUTF8Identifier: false)) { NewLine = "\n" })
        {
            ShivizLog.Write(source.ReadEvents(1), text);
        }

        return bytes.ToArray();
    }
}
