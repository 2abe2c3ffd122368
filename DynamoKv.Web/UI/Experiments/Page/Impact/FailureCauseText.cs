using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Experiments.Impact;

namespace DynamoKv.Web.UI.Experiments.Page.Impact;

/// <summary>Says why a row's reads or writes failed. Each sentence is null if none did.</summary>
/// <param name="causes">The causes that occurred, with their counts, most frequent first.</param>
internal sealed class FailureCauseText(
    ImpactRow row, Harm harm, ImmutableArray<(FailureCause Cause, long Count)> causes)
{
    public string? DescribeAll() => Describe(causes.Length);

    public string? DescribeUsual() => Describe(count: 1);

    private string? Describe(int count) =>
        ImpactLabels.JoinClauses(causes.Take(count).Select(DescribeCause)) is { } text
            ? TextTemplate.Format(ImpactText.Causes, text)
            : null;

    private string DescribeCause((FailureCause Cause, long Count) failures)
    {
        var share = (double)failures.Count / causes.Sum(one => one.Count);
        var template = failures.Cause switch
        {
            FailureCause.TooFewReplicas => ImpactText.CauseTooFewReplicas,
            FailureCause.Timeout => ImpactText.CauseTimeout,
            FailureCause.Overload => ImpactText.CauseOverload,
            FailureCause.SiblingLimit => ImpactText.CauseSiblingLimit,
            _ => ImpactText.CauseOther,
        };
        var (node, request) = (row.Cell.File.Cluster.Node, row.Cell.File.Workload?.Request);
        var quorum = harm == Harm.FailedWrites
            ? TextTemplate.Format("W = {0}", request?.Write ?? node.Quorum.W)
            : TextTemplate.Format("R = {0}", request?.Read ?? node.Quorum.R);
        var amount = causes.Length == 1 ? ImpactText.All : row[harm].Format(share);
        return TextTemplate.Format(template, amount, quorum, node.MaxSiblings);
    }
}
