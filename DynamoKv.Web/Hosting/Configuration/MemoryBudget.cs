using System.Text.RegularExpressions;
using DynamoKv.Engine.Storage.Sqlite;

namespace DynamoKv.Web.Hosting.Configuration;

/// <summary>The memory that a node may use, from which it sizes its memtables.</summary>
/// <param name="HeapLimit">The machine's memory, or the container's or the garbage collector's lower limit.</param>
internal sealed partial record MemoryBudget(long Bytes, long HeapLimit)
{
    public const long Mebibyte = 1 << 20;

    private const long MinBytes = 256 * Mebibyte, MaxDefaultBytes = 1_024 * Mebibyte;

    // The runtime, the Merkle trees of a million keys, and the smallest regular memtables and cache fit in this size.
    private const long BaseBytes = 384 * Mebibyte;

    // A restart replays both memtables, so their size bounds its duration.
    private const long MaxMemtableBytes = 512 * Mebibyte;

    public static long AvailableBytes => GC.GetGCMemoryInfo().TotalAvailableMemoryBytes;

    public bool IsDefault { get; private init; }

    private long MemtableLimit => Math.Min(MaxMemtableBytes, HeapLimit / 5);

    /// <summary>Gives the nodes on this machine an eighth of the available memory, within modest bounds.</summary>
    public static MemoryBudget CreateDefault(long available, int nodeCount = 1) => new(
        Math.Clamp(available / 8 / nodeCount, Math.Clamp(available / nodeCount, MinBytes, BaseBytes), MaxDefaultBytes),
        available)
    {
        IsDefault = true,
    };

    /// <summary>Parses a size such as 512MiB or 1.5GiB. All units are powers of 1,024.</summary>
    public static MemoryBudget Parse(string text)
    {
        var match = SizePattern().Match(text);
        var unit = match.Groups[2].Value is "g" or "G" ? 1_024 * Mebibyte : Mebibyte;
        var bytes = match.Success ? double.Parse(match.Groups[1].Value, CultureInfo.InvariantCulture) * unit : 0;
        return bytes is >= MinBytes and <= 1_024 * 1_024 * Mebibyte
            ? new((long)bytes, AvailableBytes)
            : throw new SettingException(SettingsBinder.FormatInvalidValue(
                $"{ServerOptions.SectionName}:Storage:Memory", text, "a size from 256MiB to 1024GiB"));
    }

    /// <param name="memtableRows">A row limit that the operator set, which takes precedence.</param>
    public SqliteStoreOptions ApplyTo(SqliteStoreOptions options, int? memtableRows)
    {
        var (spare, divisor) = (Math.Max(0, Bytes - BaseBytes), Bytes < BaseBytes ? 2 : 1);
        var memtable = Math.Min(spare * 3 / 10, MemtableLimit);

        // A larger page cache slows small commits down.
        options = options with { CacheKibibytes = options.CacheKibibytes / divisor };
        return memtableRows is { } rows
            ? options with { FoldAfterRows = rows, FoldAfterBytes = Math.Max(options.FoldAfterBytes, rows * 512L) }
            : options with { FoldAfterBytes = options.FoldAfterBytes / divisor, MaxMemtableBytes = memtable };
    }

    /// <summary>Describes the budget that takes effect, and the reason if that is not the whole budget.</summary>
    public string Describe(int? memtableRows)
    {
        var usable = this with { Bytes = BaseBytes + (MemtableLimit * 10 / 3) };
        return memtableRows is not null ? $"{this} (MemtableRows sizes the memtables instead)"
            : Bytes > usable.Bytes ? $"{usable} (the memtables cannot use the rest of {this})"
            : ToString();
    }

    public override string ToString() => $"{Bytes / Mebibyte}MiB";

    [GeneratedRegex(@"^([0-9]{1,9}(?:\.[0-9]{1,3})?) ?([MG])i?B?\z", RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex SizePattern();
}
