using DynamoKv.Web.UI.Player.Health;

namespace DynamoKv.Web.UI.Cluster.Repairs;

/// <summary>Summarizes the waiting hints and the last comparisons at the top of the Repairs tab.</summary>
internal static class RepairSentence
{
    public static (HealthLevel Level, string Text) Describe(RepairReports reports)
    {
        string?[] findings =
        [
            DescribeOverdueHints(reports),
            DescribeHints(reports),
            DescribeUnavailable(reports),
            DescribePairs(reports, PairOutcome.Separated, RepairText.PairSeparated, RepairText.PairsSeparated),
            DescribePairs(reports, PairOutcome.Different, RepairText.PairDiffered, RepairText.PairsDiffered),
            DescribePairs(reports, PairOutcome.Failed, RepairText.PairFailed, RepairText.PairsFailed),
            DescribePause(reports),
        ];
        if (findings.OfType<string>().ToArray() is [_, ..] problems)
        {
            return (HealthLevel.Warning, string.Join(' ', problems));
        }

        var (level, coverage) = DescribeCoverage(reports);
        return (level, $"{RepairText.NoHints} {coverage}");
    }

    private static string? DescribeOverdueHints(RepairReports reports) =>
        reports.Nodes.Where(node => node.Status?.Handoff.Targets.Any(hints => hints.Overdue > 0) == true)
            .Select(node => node.View.Id).ToArray() is [_, ..] holders
            ? TextTemplate.Format(RepairText.OverdueOn, NodeNameList.Format(holders))
            : null;

    private static string? DescribeHints(RepairReports reports)
    {
        var count = reports.Hints.Sum(kept => kept.Count);
        if (count == 0)
        {
            return null;
        }

        var targets = reports.Hints.Select(kept => kept.Target).Distinct().ToArray();
        var names = targets is [var only] && reports.FindNode(only) is { Health.Level: not HealthLevel.Good } target
            ? TextTemplate.Format(RepairText.WhichIs, target.View.Id, target.Health.Words)
            : NodeNameList.Format(targets);
        return TextTemplate.Format(count == 1 ? RepairText.OneHintWaits : RepairText.HintsWait, count, names);
    }

    private static string? DescribeUnavailable(RepairReports reports) => reports.UnavailableMembers.ToArray() switch
    {
        [] => null,

        // The sentence about hints gives the state of their only target.
        [{ HintsForIt: > 0 } node] when reports.Hints.All(kept => kept.Target == node.View.Id) => null,
        [var node] => RepairWording.DescribeUnavailable(node),
        var nodes =>
            TextTemplate.Format(RepairText.NodesUnavailable, NodeNameList.Format(nodes.Select(one => one.View.Id))),
    };

    private static string? DescribePairs(RepairReports reports, PairOutcome outcome, string singular, string plural) =>
        reports.Pairs.Where(report => report.Outcome == outcome).ToArray() switch
        {
            [] => null,
            [var only] => TextTemplate.Format(
                singular, only.Pair.Left, only.Pair.Right, NodeConditionFormatter.FormatKeyCount(only.DifferingKeys)),
            var several => TextTemplate.Format(plural, several.Length),
        };

    private static string? DescribePause(RepairReports reports) => reports.PausedNodes is [_, ..] paused
        ? TextTemplate.Format(RepairText.PausedOn, NodeNameList.Format(paused))
        : null;

    private static (HealthLevel Level, string Text) DescribeCoverage(RepairReports reports)
    {
        var total = reports.Pairs.Count(report => report.Outcome != PairOutcome.Unshared);
        var inSync = reports.Pairs.Count(report => report.WasInSync);
        if (inSync == 0)
        {
            return (HealthLevel.Neutral, reports.IsEnabled ? RepairText.NoneCompared : MerkleText.CompareOff);
        }

        var text = TextTemplate.Format(RepairText.SomeCompared, inSync, CountedNoun.Format(total, "pair"));
        return (inSync == total ? HealthLevel.Good : HealthLevel.Neutral, text);
    }
}
