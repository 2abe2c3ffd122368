using DynamoKv.Engine.Experiments.Impact;

namespace DynamoKv.Engine.Experiments.Conclusions;

/// <summary>Restates the claims about simulated or real rows, each with the value of the other side.</summary>
internal static class PairedHeadline
{
    /// <summary>Both conclusions must have the same cells.</summary>
    public static (ImmutableArray<string> Verdict, ImmutableArray<string> Answer) Write(Conclusion simulated, Conclusion real)
    {
        ImmutableArray<HeadlineClaim> claims = [.. real.Claims.Concat(simulated.Claims).OrderBy(claim => claim.Kind)];
        var columns = claims.DistinctBy(claim => claim.Harm).ToLookup(claim => claim.Kind == ClaimKind.Loss);
        List<string> clauses =
        [
            .. columns[true].SelectMany(WriteColumn),
            .. new HeadlineWriter(real.Table, real.Names).DescribeSimilarRows(claims, $" {GetPlace(real)}"),
            .. columns[false].SelectMany(WriteColumn),
        ];
        if (!simulated.Table.Rows.Concat(real.Table.Rows).Any(row => row.Values.Any(value => value.IsRed)))
        {
            clauses.AddRange(DescribeAbsentHarm(simulated, real));
        }

        return (CombineVerdicts(simulated, real), [.. real.UntestedFaults, .. HeadlineWriter.ToSentences(clauses)]);

        // One side's claim suffices only if it accounts for the other's.
        IEnumerable<string> WriteColumn(HeadlineClaim claim) =>
            Covers(simulated, real, claim.Harm) ? Compare(simulated, real, claim.Harm)
            : Covers(real, simulated, claim.Harm) ? Compare(real, simulated, claim.Harm)
            : Compare(simulated, real, claim.Harm).Concat(Compare(real, simulated, claim.Harm));
    }

    private static ImmutableArray<string> CombineVerdicts(Conclusion simulated, Conclusion real) =>
        real.Verdict.SequenceEqual(simulated.Verdict)
            ? real.Verdict
            : real.Verdict.SetItem(0, $"On real processes: {real.Verdict[0]}")
                .Add($"In the simulation: {simulated.Verdict[0]}");

    private static IEnumerable<string> DescribeAbsentHarm(Conclusion simulated, Conclusion real) =>
        from side in new[] { simulated, real }
        from text in new HeadlineWriter(side.Table, side.Names).DescribeAbsentHarm()
        group GetPlace(side) by text into places
        select $"{string.Join(" and ", places)}, {places.Key}";

    private static HeadlineClaim? FindClaim(Conclusion side, Harm harm) =>
        side.Claims.FirstOrDefault(claim => claim.Harm == harm);

    private static bool Covers(Conclusion side, Conclusion other, Harm harm) =>
        FindClaim(side, harm) is { } claim
        && (FindClaim(other, harm) is not { } rival
            || ((rival.Best is null || claim.Best is not null)
                && rival.Rows.All(row => claim.Rows.Contains(row) || row == claim.Best)));

    private static IEnumerable<string> Compare(Conclusion side, Conclusion other, Harm harm) =>
        from claim in side.Claims
        where claim.Harm == harm
        let writer = new ClaimWriter(side.Table, side.Names, claim)
        select $"{writer.Subject}{writer.Describe($" {GetPlace(side)}")}, {DescribeOther(claim, other.Table)} "
            + GetPlace(other) + writer.DescribeBest(other.Table);

    private static string DescribeOther(HeadlineClaim claim, ImpactTable other)
    {
        var values = claim.Stated.Select(row => other.Rows[row][claim.Harm]).ToList();
        var worst = values.MaxBy(value => (value.IsMarked, value.Magnitude))!;
        if (worst.Size is not { } size || (!worst.IsMarked && values.Exists(value => value.Size is null)))
        {
            return "but this is unknown";
        }

        var isBound = worst.LongestWait is not null || values.Exists(value => value.Amount != worst.Amount);
        var amount = (!isBound ? "" : claim.Harm == Harm.Throughput ? "as low as " : "up to ") + worst.Format(size);
        return worst switch
        {
            { LongestWait: not null } => $"and waits of {amount}",
            { RecoveryLimit: not null } => $"and {worst.Note}",
            { Harm: Harm.Recovery } => $"but in sync after {amount}",
            { IsLowerBound: true } => $"and at least {worst.Format(size)}",
            _ => $"and {amount}",
        };
    }

    private static string GetPlace(Conclusion side) =>
        side.Table.Rows[0].IsReal ? "on real processes" : "in the simulation";
}
