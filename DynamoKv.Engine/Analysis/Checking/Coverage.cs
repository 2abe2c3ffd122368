namespace DynamoKv.Engine.Checking;

/// <summary>Counts notable events in a log. A count of zero reveals behavior that was never exercised.</summary>
internal sealed class Coverage
{
    private readonly long[] _counts = new long[CoveragePoint.All.Length];

    public ImmutableArray<(string Name, long Count)> Rows =>
        [.. CoveragePoint.All.Select((row, index) => (row.Name, _counts[index]))];

    public void Take(LogEntry entry)
    {
        for (var index = 0; index < _counts.Length; index++)
        {
            _counts[index] += CoveragePoint.All[index].Matches(entry.What) ? 1 : 0;
        }
    }

    /// <summary>Adds the counts from another run.</summary>
    public void Add(Coverage other)
    {
        for (var index = 0; index < _counts.Length; index++)
        {
            _counts[index] += other._counts[index];
        }
    }

    public string ToTable()
    {
        var table = new StringBuilder();
        foreach (var (name, count) in Rows)
        {
            table.AppendLine(CultureInfo.InvariantCulture, $"{count,10:N0}  {name}");
        }

        return table.ToString();
    }
}
