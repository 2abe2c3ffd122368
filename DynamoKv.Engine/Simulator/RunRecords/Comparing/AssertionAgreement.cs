namespace DynamoKv.Engine.RunRecords.Comparing;

/// <summary>The verdicts of one assertion in two sets of runs.</summary>
internal sealed record AssertionAgreement(string Id, string Kind, VerdictCounts Left, VerdictCounts Right)
{
    /// <summary>
    /// True if each verdict, pass or fail, occurs on both sides or on neither. Null if a side has no such verdict. One
    /// failure that the other side never shows is a disagreement, because it refutes a guarantee.
    /// </summary>
    public bool? Agrees => Left.IsConclusive && Right.IsConclusive
        ? (Left.Pass > 0) == (Right.Pass > 0) && (Left.Fail > 0) == (Right.Fail > 0)
        : null;

    /// <summary>Pairs the assertions by ID and kind, in the order in which they first appear.</summary>
    public static ImmutableArray<AssertionAgreement> FromRuns(RunSet left, RunSet right)
    {
        var (ours, theirs) = (GroupVerdicts(left), GroupVerdicts(right));
        return
        [
            .. ours.Concat(theirs).Select(group => group.Key).Distinct().Select(key => new AssertionAgreement(
                key.Id, key.Kind,
                VerdictCounts.FromVerdicts([.. ours[key]]), VerdictCounts.FromVerdicts([.. theirs[key]]))),
        ];
    }

    private static ILookup<(string Id, string Kind), VerdictRecord> GroupVerdicts(RunSet runs) =>
        runs.Records.SelectMany(record => record.Verdicts).ToLookup(verdict => (verdict.Id, verdict.Kind));
}
