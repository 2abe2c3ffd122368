using DynamoKv.Web.UI.Player.Runs;
using DynamoKv.Web.UI.Shared.Interop;
using Microsoft.JSInterop;

namespace DynamoKv.Web.UI.Player.Workspace;

/// <summary>Copies a diagram to the clipboard, or downloads it if the browser denies clipboard access.</summary>
internal sealed class DiagramClipboard(DisplayedRun run, PageTaskRunner tasks, IJSRuntime browser)
{
    /// <param name="selector">The CSS selector of the diagram.</param>
    /// <param name="caption">The text to draw above the diagram.</param>
    public async Task CopyAsync(string selector, string caption)
    {
        var fileName = TextTemplate.Format("{0}-{1}", run.Session.Name, run.State.Cursor);
        var (succeeded, isCopied) = await ScriptModule.CallOnceAsync<bool?>(
            browser, "./js/export.js", "copyPicture", selector, caption, fileName);
        if (!succeeded)
        {
            return;
        }

        tasks.ShowInfo(isCopied switch
        {
            true => RunPageText.ImageCopied,
            false => RunPageText.ImageSaved,
            null => RunPageText.NoDiagram,
        });
    }
}
