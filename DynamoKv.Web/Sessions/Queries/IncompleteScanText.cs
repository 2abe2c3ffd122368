namespace DynamoKv.Web.Sessions.Queries;

/// <summary>Explains why a listing or an export lacks members, and what to do about it.</summary>
internal static class IncompleteScanText
{
    /// <param name="subject">The start of the sentence, such as "The list".</param>
    /// <param name="timedOut">Those of the missing members that are running, but did not respond in time.</param>
    public static string Describe<TNode>(string subject, IEnumerable<TNode> missing, IEnumerable<TNode> timedOut)
    {
        TNode[] slow = [.. timedOut];
        var (slowNames, absentNames) = (string.Join(", ", slow), string.Join(", ", missing.Except(slow)));
        var start = $"{subject} would be incomplete, because these members";
        if (absentNames.Length == 0)
        {
            return $"{start} timed out, although gossip does not report them as down: {slowNames}. They may be "
                + "overloaded, frozen or behind a slow link. Try again, and reduce the load if the error persists.";
        }

        return $"{start} did not supply their keys: {absentNames}. Run 'admin status', and try again when they are up."
            + (slow is [] ? "" : $" These members also timed out, and may be overloaded: {slowNames}.");
    }
}
