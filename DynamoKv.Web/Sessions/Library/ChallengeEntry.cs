using DynamoKv.Engine.Challenges;

namespace DynamoKv.Web.Sessions.Library;

/// <summary>A challenge file and its parse result. An invalid file does not affect other challenges.</summary>
/// <param name="Id">The file name without its extension.</param>
internal sealed record ChallengeEntry(string Id, ChallengeReading ParseResult)
{
    /// <summary>The parsed challenge, or null if the file is invalid.</summary>
    public Challenge? Challenge => ParseResult.Challenge;
}
