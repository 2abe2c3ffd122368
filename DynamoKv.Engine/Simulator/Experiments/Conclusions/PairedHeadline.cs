using DynamoKv.Engine.Experiments.Impact;

namespace DynamoKv.Engine.Experiments.Conclusions;

/// <summary>Restates the claims about simulated or real rows, each with the value of the other side.</summary>
internal static class PairedHeadline
{
    /// <summary>Both conclusions must have the same cells.</summary>
    public static string Write(Conclusion simulated, Conclusion real)
    {
        var claimed = simulated.Claims.Concat(real.Claims).Select(claim => claim.Harm).Distinct().ToList();
        if (claimed.Count == 0)
        {
            return simulated.HarmHeadline == real.HarmHeadline
                ? $"In the simulation and on real processes, {Uncapitalize(real.HarmHeadline)}"
                : $"In the simulation, {Uncapitalize(simulated.HarmHeadline)} "
                    + $"On real processes, {Uncapitalize(real.HarmHeadline)}";
        }

        var others = claimed.Where(harm => !HeadlineClaims.IsAlwaysStated(harm))
            .OrderBy(harm => (harm.IsMedian(), harm)).Take(HeadlineClaims.MaxOtherMeasures);
        return string.Join(
            ' ', claimed.Where(HeadlineClaims.IsAlwaysStated).Concat(others).Order().SelectMany(WriteColumn));

        // One side's claims suffice only if they account for the marked rows of both.
        IEnumerable<string> WriteColumn(Harm harm) =>
            Covers(simulated, real, harm) ? Compare(simulated, real, harm)
            : Covers(real, simulated, harm) ? Compare(real, simulated, harm)
            : Compare(simulated, real, harm).Concat(Compare(real, simulated, harm));
    }

    private static bool Covers(Conclusion side, Conclusion other, Harm harm) =>
        side.Claims.Any(claim => claim.Harm == harm)
        && side.Table.Rows.Zip(other.Table.Rows).All(pair => pair.First[harm].IsMarked || !pair.Second[harm].IsMarked);

    private static IEnumerable<string> Compare(Conclusion side, Conclusion other, Harm harm)
    {
        var writer = new HeadlineWriter(side.Table, side.Names);
        return side.Claims.Where(claim => claim.Harm == harm).Select(claim =>
            $"{writer.WriteOpening(claim, GetPlace(side))}, {DescribeOther(claim, other.Table)} {GetPlace(other)}.");
    }

    private static string DescribeOther(HeadlineClaim claim, ImpactTable other)
    {
        var values = claim.Rows.Take(claim.NamesRow ? 1 : claim.Rows.Length)
            .Select(row => other.Rows[row][claim.Harm]).ToList();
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

    private static string Uncapitalize(string sentence) => char.ToLowerInvariant(sentence[0]) + sentence[1..];
}
