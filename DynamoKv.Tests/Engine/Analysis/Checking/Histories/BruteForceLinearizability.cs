using DynamoKv.Engine.Checking.Histories;

namespace DynamoKv.Tests.Checking.Histories;

/// <summary>
/// A slow but simple reference checker that tests linearizability of a few operations by trying every order.
/// </summary>
internal static class BruteForceLinearizability
{
    public static bool IsLinearizable(KeyRows key) => IsLinearizable([.. key.Rows.Where(row => row.IsWrite || row.IsOk)], null);

    private static bool IsLinearizable(List<HistoryRow> remaining, string? value)
    {
        if (remaining.TrueForAll(row => !row.IsOk))
        {
            return true;
        }

        foreach (var row in remaining.Where(row => !remaining.Exists(other => other.IsOk && other.Returned < row.Invoked)))
        {
            var fits = row.IsWrite ? row.Compared is not { } compared || compared.Text == value : (row.Seen.IsEmpty ? null : row.Seen[0].Text) == value;
            if (fits && IsLinearizable([.. remaining.Where(other => other != row)], row.IsWrite ? row.Written!.Value.Text : value))
            {
                return true;
            }
        }

        return false;
    }
}
