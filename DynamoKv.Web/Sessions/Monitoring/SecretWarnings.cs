namespace DynamoKv.Web.Sessions.Monitoring;

/// <summary>Describes the members that cannot reload their secrets, or that disagree about access tokens.</summary>
internal static class SecretWarnings
{
    public static IEnumerable<string> Describe(IClusterMembers session, ClusterSnapshot cluster) =>
        session.Mode == SessionMode.Live
            ? Describe([.. cluster.Nodes.Keys.Select(session.GetNodeStatus).OfType<NodeSnapshot>()])
            : [];

    /// <param name="statuses">The statuses of the members that respond.</param>
    public static IEnumerable<string> Describe(IReadOnlyList<NodeSnapshot> statuses)
    {
        var known = statuses.Where(status => status.Secrets is not null).ToList();
        var failures =
            from status in known
            where status.Secrets!.ReloadProblems.Count > 0
            group status by string.Join(' ', status.Secrets!.ReloadProblems) into same
            select $"{Join(same)} cannot reload all secrets. {same.Key}";
        string[] differences = [.. FindDifferences(known)];
        if (differences is [])
        {
            return failures;
        }

        return failures.Append(
            $"Members accept different access tokens or scopes. {string.Join(' ', differences)} "
            + "Give every member the same token settings.");
    }

    private static IEnumerable<string> FindDifferences(List<NodeSnapshot> known)
    {
        var (guarded, open) = (known.FindAll(RequiresToken), known.FindAll(status => !RequiresToken(status)));
        if (guarded.Count > 0 && open.Count > 0)
        {
            yield return $"A token is required on {Join(guarded)}, but not on {Join(open)}.";
        }

        // Names are not compared, because a token can have another index or name on each member.
        var byToken = guarded.SelectMany(status => status.Secrets!.Tokens.Select(token => new Holder(status, token)))
            .GroupBy(holder => holder.Token.Fingerprint).ToList();
        var sentences =
            from holders in byToken
            let difference = DescribeToken([.. holders], guarded)
            where difference is not null
            group holders.First().Token.Name by difference into names
            select $"{string.Join(", ", names.Select(name => $"'{name}'"))}: {names.Key}.";
        foreach (var sentence in sentences)
        {
            yield return sentence;
        }

        static bool RequiresToken(NodeSnapshot status) => status.Secrets!.RequiresToken;
    }

    /// <summary>Returns null if every member grants the token the same scopes.</summary>
    private static string? DescribeToken(List<Holder> holders, List<NodeSnapshot> members)
    {
        var byScopes = holders.ToLookup(holder => holder.Token.Scopes, holder => holder.Member);
        var refusing = members.FindAll(member => !holders.Exists(holder => holder.Member.Self == member.Self));
        if (byScopes.Count == 1 && refusing is [])
        {
            return null;
        }

        var accepted = byScopes.Select(same => $"accepted by {Join(same)} ({same.Key})");
        var refused = refusing
            .GroupBy(member => member.Secrets!.Tokens.Any(token => token.Name == holders[0].Token.Name))
            .Select(same => $"refused by {Join(same)}" + (same.Key ? ", where another token has that name" : ""));
        return string.Join("; ", accepted.Concat(refused));
    }

    private static string Join(IEnumerable<NodeSnapshot> members) =>
        string.Join(", ", members.Select(member => member.Self).Order());

    private sealed record Holder(NodeSnapshot Member, AcceptedToken Token);
}
