namespace DynamoKv.Web.UI.Views;

/// <summary>
/// A view that animates in the browser and receives new events at most ten times per second, independently of
/// rendering.
/// </summary>
public interface IAnimatedView
{
    /// <summary>Sends the newly played events and awaits delivery, so a slow browser gets fewer updates.</summary>
    ValueTask PushFrameAsync(IRunPlaybackView viewer);
}
