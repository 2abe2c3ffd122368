using DynamoKv.Web.UI.Player.Runs;
using DynamoKv.Web.UI.Shared.Interop;
using DynamoKv.Web.UI.Shared.Shortcuts;
using Microsoft.JSInterop;

namespace DynamoKv.Web.UI.Player.Workspace;

/// <summary>Receives key presses from the browser and calls the handlers that the page has bound to them.</summary>
internal sealed class KeyboardShortcuts(DisplayedRun run, BrowserScript script, IJSRuntime browser, Action render)
{
    private readonly Dictionary<ShortcutAction, Func<string, Task>> _handlers = [];
    private Func<KeyboardMap> _getKeyboardMap = () => KeyboardMap.Default;
    private PageShell? _shell;

    /// <summary>Raised when the user presses Escape, even if no run is open.</summary>
    public event Action? EscapePressed;

    public void Bind(ShortcutAction shortcut, Func<string, Task> handler) => _handlers[shortcut] = handler;

    public void Bind(ShortcutAction shortcut, Action<string> handler) => _handlers[shortcut] = key =>
    {
        handler(key);
        return Task.CompletedTask;
    };

    public void Bind(ShortcutAction shortcut, Action handler) => Bind(shortcut, _ => handler());

    /// <param name="keys">Returns the user's key assignments, which can change while the page is open.</param>
    /// <param name="shell">Opens and closes the help dialog. Null if the page has no such dialog.</param>
    public Task ListenAsync(Func<KeyboardMap> keys, PageShell? shell)
    {
        (_getKeyboardMap, _shell) = (keys, shell);
        return script.EnsureStartedAsync(
            browser, () => [script.CreateCallbackTarget(this), keys().Shortcuts.SelectMany(line => line.Keys).ToArray()]);
    }

    /// <summary>Called by <c>page.js</c> when an assigned key is pressed outside a form field.</summary>
    [JSInvokable]
    public async Task OnKeyAsync(string key)
    {
        switch (_getKeyboardMap().FindAction(key))
        {
            case ShortcutAction.Help:
                _shell?.ShowHelp();
                break;
            case ShortcutAction.Escape:
                _shell?.HideHelp();
                EscapePressed?.Invoke();
                break;
            case { } shortcut when run.IsOpen:
                await (_handlers.GetValueOrDefault(shortcut)?.Invoke(key) ?? Task.CompletedTask);
                render();
                break;
        }
    }
}
