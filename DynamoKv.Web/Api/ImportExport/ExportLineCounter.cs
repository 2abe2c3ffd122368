using System.IO.Hashing;
using DynamoKv.Engine.DataApi;

namespace DynamoKv.Web.Api.ImportExport;

/// <summary>Counts an export's lines and detects missing ones, even in reordered or concatenated exports.</summary>
internal sealed class ExportLineCounter
{
    // Only a shuffled file or one with many gaps needs more. Its gaps are still detected, but not located.
    private const int MaxUnmatchedNumbers = 100_000;

    // For each n, the number of lines n that need a successor, minus the number of lines n + 1. Zeros are removed, so
    // a file in its original order needs only one entry.
    private Dictionary<long, long>? _unmatched = [];
    private long _unmatchedHashSum;

    public long Count { get; private set; }

    public bool HasUnnumberedLines { get; private set; }

    public bool HasGap => _unmatchedHashSum != 0;

    public void Add(ImportLine line)
    {
        Count++;
        if (ExportPosition.Read(line.Context) is not { } position)
        {
            HasUnnumberedLines = true;
            return;
        }

        if (position.Number > 1)
        {
            Adjust(position.Number - 1, -1);
        }

        if (!position.IsLast)
        {
            Adjust(position.Number, 1);
        }
    }

    /// <summary>Describes the first gap, or returns null if no line is known to be missing.</summary>
    public string? DescribeGap(string name)
    {
        if (!HasGap || _unmatched is null)
        {
            return HasGap ? $"The export {name} is incomplete: lines are missing." : null;
        }

        var (number, balance) = _unmatched.MinBy(entry => entry.Key);
        var (side, neighbor) = balance > 0 ? ("after", number) : ("before", number + 1);
        return string.Create(
            CultureInfo.InvariantCulture,
            $"The export {name} is incomplete: lines are missing {side} line {neighbor} of the original export. "
            + $"The export was partial, or the file was truncated or edited.");
    }

    private void Adjust(long number, int change)
    {
        _unmatchedHashSum = unchecked(_unmatchedHashSum + (change * (long)XxHash3.HashToUInt64([], seed: number)));
        if (_unmatched is not { Count: < MaxUnmatchedNumbers })
        {
            _unmatched = null;
            return;
        }

        _unmatched.Remove(number, out var balance);
        if (balance + change != 0)
        {
            _unmatched[number] = balance + change;
        }
    }
}
