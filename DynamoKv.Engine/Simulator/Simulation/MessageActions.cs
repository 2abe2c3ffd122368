// Manual actions that deliver, drop, delay or duplicate an in-flight message.
namespace DynamoKv.Engine.Simulation;

/// <summary>An action on one in-flight message.</summary>
/// <param name="Message">The message number, valid only for the same scenario, seed and history.</param>
public closed record MessageAction(long Message) : ScenarioAction
{
    /// <summary>The action's keyword in the scenario language.</summary>
    protected abstract string Verb { get; }

    /// <summary>Additional fields to write after the message number, or an empty string.</summary>
    protected virtual string More => "";

    /// <inheritdoc/>
    public override string ToScenarioLine() => $"{Verb}: {{ message: {ScenarioValueFormatter.FormatNumber(Message)}{More} }}";
}

/// <summary>Delivers a message immediately, unless a fault blocks its path.</summary>
public sealed record DeliverMessageAction(long Message) : MessageAction(Message)
{
    /// <inheritdoc/>
    protected override string Verb => "deliver_message";
}

public sealed record DropMessageAction(long Message) : MessageAction(Message)
{
    /// <inheritdoc/>
    protected override string Verb => "drop_message";
}

/// <summary>Delays a message by a positive duration, even on a link that otherwise preserves order.</summary>
public sealed record DelayMessageAction(long Message, TimeSpan By) : MessageAction(Message)
{
    /// <summary>The delay applied when the user delays a message with a click.</summary>
    public static TimeSpan UsualDelay { get; } = TimeSpan.FromMilliseconds(100);

    /// <inheritdoc/>
    protected override string Verb => "delay_message";

    /// <inheritdoc/>
    protected override string More => $", by: {ScenarioValueFormatter.FormatDuration(By)}";
}

/// <summary>Delivers a second copy of a message immediately after the first.</summary>
public sealed record DuplicateMessageAction(long Message) : MessageAction(Message)
{
    /// <inheritdoc/>
    protected override string Verb => "duplicate_message";
}
