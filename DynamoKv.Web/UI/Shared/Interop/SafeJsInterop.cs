using Microsoft.JSInterop;

namespace DynamoKv.Web.UI.Shared.Interop;

/// <summary>
/// Runs the browser calls of Blazor and MudBlazor that a page can do without, such as moving the focus. The project's
/// own scripts are called through <see cref="ScriptModule"/>, which reports their failures.
/// </summary>
internal static class SafeJsInterop
{
    public static async ValueTask TryInvokeAsync(Func<ValueTask> call)
    {
        try
        {
            await call();
        }
        catch (Exception exception) when (exception is JSException || IsDisconnection(exception))
        {
            // The element was removed before the call arrived, or the browser is gone.
        }
    }

    /// <summary>Returns true if the tab was closed or lost its connection during a call.</summary>
    public static bool IsDisconnection(Exception exception) =>
        exception is JSDisconnectedException or OperationCanceledException or ObjectDisposedException;
}
