using System.Collections.Concurrent;
using System.IO.Hashing;
using System.Runtime.InteropServices;

namespace DynamoKv.Benchmarks.Processes;

/// <summary>
/// The values that a read may return, for keys that have one writer each. A key without an entry must be absent, and
/// values are stored as hashes, so memory grows only with the live keys and the unknown outcomes.
/// </summary>
public sealed class KeyLedger
{
    private const int MaxUnknownWritesPerKey = 64;

    private static readonly Entry Absent = new([null], []);

    private readonly ConcurrentDictionary<string, Entry> _entries = new(StringComparer.Ordinal);

    /// <summary>The keys that have a value, or may have one.</summary>
    public ICollection<string> Keys => _entries.Keys;

    /// <summary>Records an acknowledged put, or an acknowledged delete if the value is null.</summary>
    public void RecordAcknowledged(string key, string? value)
    {
        var entry = GetEntry(key) with { Latest = [Hash(value)] };
        if (value is null && entry.Unknown.Length == 0)
        {
            Forget(key);
        }
        else
        {
            _entries[key] = entry;
        }
    }

    /// <summary>Records a put with an unknown outcome, or such a delete if the value is null.</summary>
    public void RecordUnknown(string key, string? value)
    {
        var (entry, hash) = (GetEntry(key), Hash(value));
        _entries[key] = new Entry(
            [entry.Latest[0], .. entry.Latest.Skip(1).Append(hash).TakeLast(MaxUnknownWritesPerKey)],
            value is null ? entry.Unknown : [.. entry.Unknown.Append(hash).TakeLast(MaxUnknownWritesPerKey)]);
    }

    /// <summary>Expects the key to be absent from now on, for example because it has expired.</summary>
    public void Forget(string key) => _entries.TryRemove(key, out _);

    /// <summary>Returns a message if the live values of a read contradict the ledger, or null otherwise.</summary>
    public string? FindViolation(string key, IEnumerable<string> values)
    {
        var (entry, found) = (GetEntry(key), values.Select(Hash).ToList());
        return found.Except(entry.Latest).Except(entry.Unknown).Any()
                ? $"Key '{key}' has a value that was deleted, overwritten or refused, or that has expired."
            : !entry.Latest.Contains(null) && !found.Intersect(entry.Latest).Any()
                ? $"Key '{key}' lacks its last acknowledged value."
            : null;
    }

    private Entry GetEntry(string key) => _entries.GetValueOrDefault(key, Absent);

    private static ulong? Hash(string? value) =>
        value is null ? null : XxHash64.HashToUInt64(MemoryMarshal.AsBytes(value.AsSpan()));

    /// <summary>The expected values of one key. Null represents a delete.</summary>
    /// <param name="Latest">The last acknowledged write, followed by the later writes with unknown outcomes.</param>
    /// <param name="Unknown">The puts with unknown outcomes, which can appear as siblings at any time.</param>
    private sealed record Entry(ulong?[] Latest, ulong?[] Unknown);
}
