namespace DynamoKv.Web.UI.Course.Challenges;

/// <summary>A player's work on one challenge. Must be used on the renderer's synchronization context.</summary>
internal interface IChallengeSession : IDisposable
{
    ChallengeAttempt Attempt { get; }

    /// <summary>Why the player's last action failed, or null if it succeeded.</summary>
    string? Problem { get; }

    /// <summary>Opens the picture and replays the initial answer.</summary>
    void Begin();

    /// <summary>Discards the answer.</summary>
    void StartAgain();
}
