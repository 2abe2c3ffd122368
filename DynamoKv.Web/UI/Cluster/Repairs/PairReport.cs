// What two replicas have reported about their last comparison.
using DynamoKv.Engine.Node.Exchanges;
using DynamoKv.Web.UI.Views;

namespace DynamoKv.Web.UI.Cluster.Repairs;

/// <summary>The outcome of a pair's last comparison, or the reason that there is none. Most urgent first.</summary>
internal enum PairOutcome { Different, Failed, Unavailable, Separated, Unknown, Repaired, Equal, Unshared }

/// <summary>The last comparison of two replicas, which covered all the ranges that they shared at the time.</summary>
/// <param name="Note">The age of the comparison, or the reason that there is no result.</param>
internal sealed record PairReport(ReplicaPair Pair, PairOutcome Outcome, string Note, long DifferingKeys = 0)
{
    public bool NeedsAttention => Outcome is PairOutcome.Different or PairOutcome.Failed;

    public bool WasInSync => Outcome is PairOutcome.Equal or PairOutcome.Repaired;

    public string Verdict => Outcome switch
    {
        PairOutcome.Different => TextTemplate.Format(
            RepairText.Different, NodeConditionFormatter.FormatKeyCount(DifferingKeys)),
        PairOutcome.Failed => RepairText.Failed,
        PairOutcome.Repaired => TextTemplate.Format(RepairText.Repaired, DifferingKeys),
        PairOutcome.Equal => RepairText.Equal,
        PairOutcome.Unshared => "–",
        _ => RepairText.Unknown,
    };

    public static PairReport FromExchange(ReplicaPair pair, PeerComparison exchange, TimeSpan age)
    {
        var outcome = exchange switch
        {
            { Failure: not null } => PairOutcome.Failed,
            { Counts.Differing: 0 } => PairOutcome.Equal,
            { IsRepaired: true } => PairOutcome.Repaired,
            _ => PairOutcome.Different,
        };
        return new(pair, outcome, RepairWording.FormatAge(age), exchange.Counts.Differing);
    }
}
