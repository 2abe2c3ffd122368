namespace DynamoKv.Web.UI.Player.Runs;

/// <summary>Callbacks that let a page's helper objects call the page's protected methods.</summary>
/// <param name="BuildUrl">Builds the page's URL, paused at the given event, or playing if the event is null.</param>
internal sealed record RunPageCallbacks(
    Action Render,
    Func<Action, Task> InvokeAsync,
    Func<Exception, Task> DispatchExceptionAsync,
    Func<long?, string> BuildUrl);
