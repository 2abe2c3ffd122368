using DynamoKv.Web.UI.Player.Runs;
using DynamoKv.Web.UI.Player.Workspace;
using DynamoKv.Web.UI.Shared.Interop;
using DynamoKv.Web.UI.Shared.Shortcuts;
using DynamoKv.Web.UI.Views;
using Microsoft.JSInterop;

namespace DynamoKv.Web.UI.Lab;

/// <summary>Exports a view as an image or a CSV file, and copies the page's link to the clipboard.</summary>
internal sealed class ViewExporter(
    DisplayedRun run, ViewArrangement views, DiagramClipboard clipboard, PageTaskRunner tasks, IJSRuntime browser,
    Action render)
{
    /// <summary>Returns false if the script failed, so that the user has no link.</summary>
    /// <param name="recipe">The part of the link that recreates the run. Empty if the run cannot be encoded.</param>
    public async Task<bool> CopyLinkAsync(string recipe)
    {
        var (succeeded, isCopied) =
            await CallAsync<bool>("copyLink", recipe, LabText.CopyManually, RunPageText.CloseCopyDialog);
        if (isCopied)
        {
            tasks.ShowInfo(recipe.Length > 0 ? LabText.CopiedWithScenario : LabText.Copied);
        }

        return succeeded;
    }

    public async Task ExportAsync(ViewDescriptor view, string format, KeyboardMap keys)
    {
        if (format == ExportMenu.ClipboardFormat)
        {
            var caption = run.State.Captions is [.., var latest] ? latest.Text : run.Session.Title;
            await clipboard.CopyAsync(TextTemplate.Format("#view-{0}", view.UrlName), caption);
            return;
        }

        var isTemporaryTable = format == "csv" && views.TableViews.Add(view.Kind);
        if (isTemporaryTable)
        {
            render();
            await Task.Yield(); // The table must reach the browser before the script reads it.
        }

        var fileName = TextTemplate.Format("{0}-{1}-{2}", run.Session.Name, view.UrlName, run.State.Cursor);
        var (succeeded, missing) = await CallAsync<string?>("exportView", view.UrlName, format, fileName);
        if (isTemporaryTable)
        {
            views.TableViews.Remove(view.Kind);
        }

        var notice = missing switch
        {
            "table" => LabText.NoTable,
            "picture" => keys.AppendShortcutHint(LabText.SwitchToDiagram, ShortcutAction.Table),
            _ => succeeded && format == "csv" && view.Kind == ViewKind.Log ? LabText.CsvOfLog : null,
        };
        if (notice is not null)
        {
            tasks.ShowInfo(notice);
        }
    }

    private Task<(bool Succeeded, T? Value)> CallAsync<T>(string function, params object?[] arguments) =>
        ScriptModule.CallOnceAsync<T>(browser, "./js/export.js", function, arguments);
}
