// Chooses what the headline of an impact table says.
using DynamoKv.Engine.Experiments.Impact;

namespace DynamoKv.Engine.Experiments.Conclusions;

/// <summary>Why a headline states a column, in the order in which it does.</summary>
internal enum ClaimKind
{
    Loss,

    /// <summary>The largest difference between the rows.</summary>
    Difference,

    /// <summary>An unmarked column in which the best row of the largest difference is the worst.</summary>
    Cost,
    Red,
    Gray,
}

/// <summary>What a headline says about one column.</summary>
/// <param name="Rows">The marked rows and all that are at least as bad, or else the worst ones. Worst first.</param>
internal sealed record HeadlineClaim(Harm Harm, ClaimKind Kind, ImmutableArray<int> Rows)
{
    /// <summary>The worst of the <see cref="Rows"/>, whose values are stated. The others are summarized.</summary>
    public ImmutableArray<int> Stated { get; init; } = Rows;

    /// <summary>False if the rows are counted, because chance could explain which of them are the worst.</summary>
    public bool NamesRows { get; init; }

    /// <summary>The row that the stated ones are compared with, or null.</summary>
    public int? Best { get; init; }
}

/// <summary>Selects the columns and rows that a headline states.</summary>
internal sealed class HeadlineClaims(ImpactTable table, CellNames names)
{
    /// <summary>The least <see cref="RowDifference.Size"/> of a <see cref="ClaimKind.Cost"/>.</summary>
    private const double MinCost = 0.25;

    private readonly ImmutableArray<RowDifference> _differences = RowDifference.FindAll(table);

    /// <summary>Returns the claims by kind, and then in the order of the table's columns.</summary>
    public ImmutableArray<HeadlineClaim> Select()
    {
        var largest = _differences.FirstOrDefault(difference => difference.Harm != Harm.LostWrites);
        List<HeadlineClaim> claims =
        [
            .. from harm in ImpactColumns.All
               where harm != largest?.Harm && table.FindWorstMarked(harm) is not null
               select Create(harm, GetKind(harm)),
        ];
        if (largest is not null)
        {
            claims.Add(Create(largest.Harm, ClaimKind.Difference));
            claims.AddRange(FindCost(largest.Best, claims));
        }

        return [.. claims.OrderBy(claim => claim.Kind)];
    }

    // A row that a claim names has its cost already. A row can have more siblings just because its writes succeed.
    private List<HeadlineClaim> FindCost(int best, List<HeadlineClaim> claims)
    {
        var costs = _differences.Where(other => other is { Size: >= MinCost, Harm: not Harm.Siblings })
            .ExceptBy(claims.Select(claim => claim.Harm), other => other.Harm)
            .Select(other => Create(other.Harm, ClaimKind.Cost)).Where(cost => cost.Stated.Contains(best));
        return claims.Exists(claim => claim.NamesRows && claim.Stated.Contains(best)) ? [] : [.. costs.Take(1)];
    }

    private ClaimKind GetKind(Harm harm) => harm == Harm.LostWrites ? ClaimKind.Loss
        : table.Rows.Any(row => row[harm].IsRed) ? ClaimKind.Red
        : ClaimKind.Gray;

    private HeadlineClaim Create(Harm harm, ClaimKind kind)
    {
        // A row that was always slow is unmarked. Without it, the row whose latency doubled would seem the slowest.
        var ranked = RowDifference.Rank(table, harm);
        var last = Math.Max(0, ranked.FindLastIndex(row => GetValue(row).IsMarked));
        ImmutableArray<int> rows =
            [.. ranked.Where((row, rank) => rank <= last || GetValue(row).Amount == GetValue(ranked[last]).Amount)];

        var difference = _differences.FirstOrDefault(one => one.Harm == harm);
        var best = kind is ClaimKind.Red or ClaimKind.Gray ? null : difference?.Best;
        var others = rows.RemoveAll(row => row == best);
        var areAlike = others.All(row => GetValue(row).Resembles(GetValue(rows[0])));
        var isUntested = ranked.Count < 2 || table.Rows.Any(row => row.Impact!.Runs < RowComparer.MinSeeds);
        var claim = new HeadlineClaim(harm, kind, rows) { Best = best };
        if ((difference is null && !isUntested) || (areAlike && others.Length == table.Rows.Length))
        {
            return claim;
        }

        var isGroup = areAlike && names.FindPhrase(others) is not null;
        return claim with { NamesRows = true, Stated = isGroup ? others : [rows[0]] };

        ImpactValue GetValue(int row) => table.Rows[row][harm];
    }
}
