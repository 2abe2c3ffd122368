using DynamoKv.Web.UI.Shared.Interop;
using Microsoft.JSInterop;

namespace DynamoKv.Web.UI.Shared;

/// <summary>Copies or downloads text in the user's browser.</summary>
internal static class TextExport
{
    private const string ModulePath = "./js/export.js";

    /// <summary>Returns true if the text was copied to the clipboard.</summary>
    /// <param name="fallbackMessage">Shown with the text if the clipboard is missing or denies access.</param>
    public static async Task<bool> CopyTextAsync(this IJSRuntime browser, string text, string fallbackMessage) =>
        (await ScriptModule.CallOnceAsync<bool>(
            browser, ModulePath, "copyText", text, fallbackMessage, RunPageText.CloseCopyDialog)).Value;

    public static Task DownloadTextAsync(this IJSRuntime browser, string fileName, string text) =>
        ScriptModule.CallOnceAsync(browser, ModulePath, "saveText", fileName, text);
}
