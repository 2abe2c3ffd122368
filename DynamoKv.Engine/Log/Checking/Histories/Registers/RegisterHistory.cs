namespace DynamoKv.Engine.Checking.Histories.Registers;

/// <summary>
/// The rows of a key as operations on a register that holds one value or nothing. A read that no register could give,
/// whatever the order, is put aside: it showed two values at once, or one that nobody wrote, or one from the future. A
/// compare and set is a read of what it found, too.
/// </summary>
internal sealed class RegisterHistory
{
    private readonly Dictionary<int, int> _values = []; // by the number of the row that wrote it

    public RegisterHistory(KeyRows key)
    {
        var isRead = new HashSet<int>();
        List<RegisterOperation> reads = [];
        foreach (var row in key.Reads)
        {
            if (ValueOf(key, row) is not { } value)
            {
                Impossible.Add(row);
                continue;
            }

            isRead.Add(value);
            reads.Add(new RegisterOperation(row, false, value, row.Begin, row.End));
        }

        var writes = key.Writes.Select(row => AsWrite(key, row)).OfType<RegisterOperation>().ToList();
        isRead.UnionWith(writes.Select(write => write.Needs));

        // A write with an unknown outcome that nobody saw may never have happened.
        var effective = writes.Where(write => write.End != RegisterOperation.Open || isRead.Contains(write.Value));
        Operations = [.. effective.Concat(reads).OrderBy(operation => operation.Begin).ThenBy(operation => operation.Row.Number)];
        HasUniqueValues = key.HasUniqueValues && !writes.Exists(write => write.IsWitness)
            && !(isRead.Contains(RegisterOperation.Nothing) && Operations.Any(one => one.IsWrite && one.Value == RegisterOperation.Nothing));
    }

    /// <summary>In the order in which they began.</summary>
    public RegisterOperation[] Operations { get; }

    /// <summary>Reads that no order explains.</summary>
    public List<HistoryRow> Impossible { get; } = [];

    /// <summary>Whether each read tells which write it saw.</summary>
    public bool HasUniqueValues { get; }

    /// <summary>A compare and set as the read that it was; others as they are.</summary>
    public static HistoryRow AsRead(HistoryRow row) =>
        row.Compared is { } compared ? row with { Seen = compared.IsTombstone ? [] : [compared] } : row;

    /// <summary>The one live version that a read showed; default: it showed nothing.</summary>
    public static HistoryValue LiveValue(HistoryRow read) => read.Seen.FirstOrDefault(value => !value.IsTombstone);

    /// <summary>Why no register gives what this read showed, in words that follow "although"; null: one may.</summary>
    public static string? Objection(KeyRows key, HistoryRow read)
    {
        if (read.LiveCount == 0)
        {
            return null;
        }

        if (read.LiveCount > 1)
        {
            return "a register holds only one value at a time. The values came from "
                + $"{string.Join(" and ", read.Seen.Select(key.WriterOf).OfType<HistoryRow>().Select(Phrase.Of).DefaultIfEmpty("unknown writes"))}";
        }

        var writer = key.WriterOf(LiveValue(read));
        return writer is null ? "no operation wrote that value"
            : !writer.MayHaveHappened ? $"{Phrase.Of(writer)} was reported as failed"
            : writer.Begin > read.End ? $"{Phrase.Of(writer)} did not begin until later"
            : null;
    }

    // Null: it can't have taken effect, and nobody says that it did.
    private RegisterOperation? AsWrite(KeyRows key, HistoryRow row)
    {
        var write = new RegisterOperation(row, true, WrittenBy(key, row), row.Begin, row.End);
        if (row.Compared is null)
        {
            return write;
        }

        if (ValueOf(key, AsRead(row)) is { } found)
        {
            return write with { Needs = found };
        }

        if (row.IsOk)
        {
            Impossible.Add(row);
        }

        return row.IsOk ? write : null;
    }

    private int? ValueOf(KeyRows key, HistoryRow read) =>
        Objection(key, read) is not null ? null
        : read.LiveCount == 0 ? RegisterOperation.Nothing
        : Number(key.WriterOf(LiveValue(read))!);

    private int WrittenBy(KeyRows key, HistoryRow write) =>
        write.Kind == HistoryKind.Delete ? RegisterOperation.Nothing : Number(key.WriterOf(write.Written!.Value)!);

    private int Number(HistoryRow writer)
    {
        if (!_values.TryGetValue(writer.Number, out var value))
        {
            _values.Add(writer.Number, value = _values.Count + 1);
        }

        return value;
    }
}
