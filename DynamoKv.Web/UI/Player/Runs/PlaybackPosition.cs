namespace DynamoKv.Web.UI.Player.Runs;

/// <summary>A moment in a run. The time may be later than the event, because time also passes between events.</summary>
/// <param name="Event">The number of the last event that has occurred.</param>
internal readonly record struct PlaybackPosition(long Event, Instant Time);
