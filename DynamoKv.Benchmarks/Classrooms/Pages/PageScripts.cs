using System.Text.Json;
using System.Text.Json.Nodes;
using System.Threading.Channels;
using Microsoft.JSInterop;

namespace DynamoKv.Benchmarks.Classrooms.Pages;

/// <summary>Imitates the scripts that load the server or keep state: imports, storage and picture sizes.</summary>
internal sealed class PageScripts(SimulatedBrowser browser)
{
    private const int SizeModule = 2; // Every other JavaScript object has the ID 1.
    private const int MaxKeptAddresses = 16;

    private readonly Channel<string> _addresses = Channel.CreateBounded<string>(
        new BoundedChannelOptions(MaxKeptAddresses) { FullMode = BoundedChannelFullMode.DropOldest });

    /// <summary>The ID of the server's object that receives the page's events.</summary>
    public long Renderer { get; private set; }

    public async Task<string> WaitForNavigationAsync(string path) => await _addresses.Reader.ReadAllAsync()
        .FirstAsync(address => address.StartsWith(path, StringComparison.Ordinal));

    /// <summary>Returns the JSON result of a call, or null to leave the result to the circuit.</summary>
    public async Task<string?> RunAsync(CircuitClient circuit, InteropCall call, CancellationToken cancellation)
    {
        switch (call.Function)
        {
            case "Blazor._internal.attachWebRendererInterop":
                Renderer = GetObjectId(call.GetArgument(1));
                return null;
            case "Blazor._internal.navigationManager.navigateTo":
                _addresses.Writer.TryWrite(new Uri(new Uri(browser.Server), call.GetText(0)).PathAndQuery);
                return null;
            case "import":
                await browser.LoadFileAsync(call.GetText(0)!);
                return call.GetText(0) == "./js/size.js" ? $"{{\"__jsObjectId\":{SizeModule}}}" : null;
            case "watch" when call.Target == SizeModule:
                var size = JsonSerializer.Serialize<int[]>([browser.PictureSize.Width, browser.PictureSize.Height]);
                _ = await circuit.CallAsync(GetObjectId(call.GetArgument(1)), "Resize", () => size, cancellation);
                return null;
            case "keep" or "keepAs" when call.GetText(0) is { } name && call.GetText(1) is { } text:
                browser.LocalStorage[name] = text;
                return call.Result == JSCallResultType.Default ? "true" : null;
            case "focusOn" or "focusWhenRendered" or "beginAt" or "bring":
                return "true";
            case "readKept":
                return JsonSerializer.Serialize(browser.LocalStorage.GetValueOrDefault(call.GetText(0)!));
            default:
                return null;
        }
    }

    private static long GetObjectId(JsonNode? reference) => reference!["__dotNetObject"]!.GetValue<long>();
}
