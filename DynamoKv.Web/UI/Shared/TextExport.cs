using DynamoKv.Web.UI.Shared.Interop;
using Microsoft.JSInterop;

namespace DynamoKv.Web.UI.Shared;

/// <summary>Copies or downloads text in the user's browser. Does nothing if the browser has disconnected.</summary>
internal static class TextExport
{
    private const string ModulePath = "./js/export.js";

    /// <summary>Returns true if the text was copied to the clipboard.</summary>
    /// <param name="fallbackMessage">Shown with the text if the clipboard is missing or denies access.</param>
    public static async Task<bool> CopyTextAsync(this IJSRuntime browser, string text, string fallbackMessage)
    {
        var isCopied = false;
        await SafeJsInterop.TryInvokeAsync(async () =>
        {
            await using var module = await browser.InvokeAsync<IJSObjectReference>("import", ModulePath);
            isCopied = await module.InvokeAsync<bool>("copyText", text, fallbackMessage, RunPageText.CloseCopyDialog);
        });
        return isCopied;
    }

    public static async Task DownloadTextAsync(this IJSRuntime browser, string fileName, string text) =>
        await SafeJsInterop.TryInvokeAsync(async () =>
        {
            await using var module = await browser.InvokeAsync<IJSObjectReference>("import", ModulePath);
            await module.InvokeVoidAsync("saveText", fileName, text);
        });
}
