using DynamoKv.Web.Sessions.Access;
using DynamoKv.Web.Sessions.Registry;

namespace DynamoKv.Web.UI.Course.Challenges;

/// <summary>Decides who may play challenges. Like a lesson, a challenge opens a simulated run.</summary>
internal static class ChallengeAccess
{
    /// <summary>Returns why the visitor cannot play on this server, or null if the visitor can.</summary>
    public static string? GetDenialReason(IRunRegistry registry, IVisitorAccessor visitor) =>
        registry.Main.Mode == SessionMode.Live
            ? ChallengeText.LiveReason
            : visitor.Current.GetDenialReason(AccessScope.Read);
}
