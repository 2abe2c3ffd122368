namespace DynamoKv.Engine.Protocol;

/// <summary>The effect of an injected fault on the messages of a <see cref="BadLink"/>.</summary>
/// <param name="Delay">The median added delay, or null if a stored run does not state it.</param>
/// <param name="IsRandom">True if the delay differs between messages.</param>
internal sealed record LinkEffect(TimeSpan? Delay, bool IsRandom, double Loss, double Duplicate);
