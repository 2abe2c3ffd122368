using DynamoKv.Web.UI.Player.Workspace;

namespace DynamoKv.Web.UI.Course.Lessons;

/// <summary>Scrolls a lesson's text column and moves the focus, once the target has been rendered.</summary>
internal sealed class LessonScroller(PageFocus focus)
{
    private Func<Task>? _pendingScroll;

    public void FocusStepTitleAfterRender() => _pendingScroll = () => focus.ScrollToTopAndFocusAsync(LessonPane.StepTitleId);

    public void ShowFeedbackAfterRender() => _pendingScroll = () => focus.ScrollIntoViewAsync(LessonPane.FeedbackId);

    public void FocusFeedbackAfterRender() =>
        _pendingScroll = () => focus.FocusWhenRenderedAsync(LessonPane.FeedbackId);

    /// <summary>Performs the most recently scheduled scroll. The page calls this method after each render.</summary>
    public Task FlushAsync()
    {
        var scroll = _pendingScroll;
        _pendingScroll = null;
        return scroll?.Invoke() ?? Task.CompletedTask;
    }
}
