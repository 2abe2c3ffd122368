namespace DynamoKv.Web.Cli.Admin;

/// <summary>Decides when 'admin wait' repeats why it is waiting.</summary>
internal sealed class WaitReporter
{
    // The advice contains counts that change at every poll.
    private static readonly TimeSpan MinAdviceInterval = TimeSpan.FromSeconds(5);

    private (WaitOutcome Outcome, TimeSpan At)? _reported;

    /// <summary>Returns the text to print after a poll, or null if the outcome is not worth repeating.</summary>
    /// <param name="elapsed">The time since the command started.</param>
    public string? Report(WaitOutcome outcome, TimeSpan elapsed)
    {
        if (_reported is var (previous, at) && outcome.Cause == previous.Cause)
        {
            var hasNewDetails = outcome.Describe() != previous.Describe();
            if (!hasNewDetails || elapsed - at < MinAdviceInterval)
            {
                return null;
            }
        }

        _reported = (outcome, elapsed);
        return $"Waiting: {outcome.Describe()}";
    }
}
