namespace DynamoKv.Web.UI.Player.Health;

/// <summary>Names a node's warnings in a few words each, which fit in a table cell.</summary>
internal static class NodeWarningNames
{
    private const NodeWarningKinds ResourceKinds =
        NodeWarningKinds.LowDiskSpace | NodeWarningKinds.Overload | NodeWarningKinds.CertificateExpiry;

    private const NodeWarningKinds PeerKinds = NodeWarningKinds.BrokenLink | NodeWarningKinds.ConflictingSettings;

    /// <summary>Omits the warnings about duplicates, resources and secrets, whose text every member shows.</summary>
    public static IEnumerable<string> ListLocal(NodeSnapshot node)
    {
        var hasResourceText = node.ResourceWarnings.Count > 0;
        return List(node with
        {
            Warnings = [.. node.Warnings.Except(node.DuplicateWarnings)],
            DuplicateWarnings = [],
            ResourceWarnings = [],
            Secrets = null,
            IsDiskFull = hasResourceText ? null : node.IsDiskFull,
            WarningKinds = hasResourceText ? node.WarningKinds & ~ResourceKinds : node.WarningKinds,
        });
    }

    /// <summary>Returns the names, starting with the warnings that fail requests or put data at risk.</summary>
    /// <param name="silent">The members that do not respond. Broken links to them are not named.</param>
    public static ImmutableArray<string> List(NodeSnapshot node, IReadOnlySet<NodeId>? silent = null)
    {
        var areLinksExplained = node.BrokenLinks is { } peers && silent?.IsSupersetOf(peers) == true;
        var (isFull, isDuplicated) = (node.IsDiskFull == true, node.DuplicateWarnings.Count > 0);
        (bool Applies, string Name)[] warnings =
        [
            (isFull, HealthText.WarningDiskFull),
            (isDuplicated, HealthText.WarningDuplicate),
            (node.CorruptRows > 0, HealthText.WarningCorruptRows),
            (node.Handoff.Targets.Any(hints => hints.Overdue > 0), HealthText.WarningOverdueHints),
            (Reports(NodeWarningKinds.Overload), HealthText.WarningOverload),
            (!isFull && Reports(NodeWarningKinds.LowDiskSpace), HealthText.WarningLowDiskSpace),
            (Reports(NodeWarningKinds.BrokenLink) && !areLinksExplained, HealthText.WarningBrokenLink),
            (Reports(NodeWarningKinds.ConflictingSettings), HealthText.WarningSettings),
            (node.Secrets?.ReloadProblems.Count > 0, HealthText.WarningSecrets),
            (Reports(NodeWarningKinds.CertificateExpiry), HealthText.WarningCertificate),

            // For a member of another release, only the list that contains the warning may be known.
            (node.ResourceWarnings.Count > 0 && !isFull && !Reports(ResourceKinds), HealthText.WarningResource),
            (node is { Warnings.Count: > 0, CorruptRows: 0 } && !isDuplicated && !Reports(PeerKinds),
                HealthText.WarningLinkOrSetting),
        ];
        return [.. warnings.Where(warning => warning.Applies).Select(warning => warning.Name)];

        bool Reports(NodeWarningKinds kinds) => (node.WarningKinds & kinds) != NodeWarningKinds.None;
    }
}
