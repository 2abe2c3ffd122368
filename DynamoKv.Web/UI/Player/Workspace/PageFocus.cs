using DynamoKv.Web.UI.Shared.Interop;

namespace DynamoKv.Web.UI.Player.Workspace;

/// <summary>Focuses and scrolls to elements by ID. Each method returns false if it had no effect.</summary>
internal sealed class PageFocus(BrowserScript script)
{
    public Task<bool> FocusAsync(string id) => CallAsync("focusOn", id);

    /// <summary>Focuses an element that a pending render adds to the page.</summary>
    public Task<bool> FocusWhenRenderedAsync(string id) => CallAsync("focusWhenRendered", id);

    public Task<bool> ScrollToTopAndFocusAsync(string id) => CallAsync("beginAt", id);

    public Task<bool> ScrollIntoViewAsync(string id) => CallAsync("bring", id);

    private async Task<bool> CallAsync(string function, string id) =>
        await script.InvokeModuleAsync(function, id) ?? false;
}
