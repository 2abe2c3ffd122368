using DynamoKv.Web.UI.Views.Tracing;

namespace DynamoKv.Web.UI.Views.Ring.Animation;

/// <summary>Decides which messages the ring draws, and which of them carry the selected key's yellow values.</summary>
/// <param name="Key">The selected key, or null if no key is selected.</param>
/// <param name="HidesOtherKeys">True to omit the requests for other keys instead of drawing them in gray.</param>
public sealed record MessageFocus(Key? Key = null, bool HidesOtherKeys = false, bool ShowsBackground = false)
{
    /// <summary>Returns true if a message concerns the selected key. Responses are matched by operation.</summary>
    public bool IsAboutKey(Message message, ClusterSnapshot snapshot) =>
        Key is { } key && (MessageSubject.Names(message, key) || IsAboutKey(message.About, snapshot));

    public bool IsAboutKey(OperationId? operation, ClusterSnapshot snapshot) =>
        operation is not null && snapshot.Operations.Any(one => one.Id == operation && one.Key == Key);

    public bool Includes(Message message, ClusterSnapshot snapshot) =>
        !HidesOtherKeys || MessageStyles.GetStyle(message) switch
        {
            MessageStyle.Background or MessageStyle.Ping => ShowsBackground,
            MessageStyle.Transfer => true,
            _ => Key is null || IsAboutKey(message, snapshot),
        };
}
