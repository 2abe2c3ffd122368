namespace DynamoKv.Web.UI.Views.Ring.Animation;

/// <summary>Describes the messages in a stopped picture, because a screen reader cannot read the canvas.</summary>
public static class RingMessageSummary
{
    private const int MaxMessages = 6;

    /// <summary>Returns null while time advances, or if the selected key has no messages to show.</summary>
    public static string? Format(ViewerState state, MessageFocus focus, IEnumerable<MessageView> lost)
    {
        if (MotionFrameBuilder.GetPlaybackRate(state) > 0)
        {
            return null;
        }

        var inFlight = state.Snapshot.InFlight.Values.Where(
            sent => focus.IsAboutKey(sent.Message, state.Snapshot) && focus.Includes(sent.Message, state.Snapshot));
        var sentences = inFlight.Take(MaxMessages).Select(sent => Describe(RingText.MessageInFlight, sent))
            .Concat(lost.Take(MaxMessages).Select(sent => Describe(RingText.MessageLost, sent)));
        return string.Join(' ', sentences) is { Length: > 0 } text ? text : null;
    }

    private static string Describe(string template, MessageView sent) => TextTemplate.Format(
        template, RingMessageLabel.Create(sent.Message) is { CarriesValue: true } label ? label.Text
            : RingText.MessageWithoutValue, sent.Sender, sent.Receiver);
}
