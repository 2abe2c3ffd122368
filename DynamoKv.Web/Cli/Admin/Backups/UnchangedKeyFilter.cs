using System.IO.Hashing;
using System.Runtime.InteropServices;
using DynamoKv.Web.Api;
using DynamoKv.Web.Api.ImportExport;

namespace DynamoKv.Web.Cli.Admin.Backups;

/// <summary>Finds the keys of a backup that an undo need not send, because they have not changed.</summary>
/// <remarks>
/// A key that has no version from the period could still be missing, which the undo must report. So a key is left out
/// only if the cluster lists it with the write time that it has in the backup.
/// </remarks>
internal sealed class UnchangedKeyFilter
{
    private readonly HashSet<ulong> _hashes = []; // The keys themselves would need far more memory.
    private long _skippedCount;

    /// <summary>Records a key whose latest write or delete until the end of the period precedes the period.</summary>
    public void Add(string key, double writtenAt, bool isDelete) => _hashes.Add(Hash(key, writtenAt, isDelete));

    /// <summary>Returns true if the key need not be sent, and then counts it unless it is deleted.</summary>
    /// <param name="saved">The key's versions in the backup.</param>
    public bool TrySkip(Key key, SiblingSet saved)
    {
        var isUnchanged = saved.Span is [var only]
            && _hashes.Contains(Hash(key.Text, ApiDtoMapper.ToSeconds(only.WrittenAt), only.IsTombstone));
        _skippedCount += isUnchanged && saved.HasLiveValue ? 1 : 0;
        return isUnchanged;
    }

    /// <summary>Counts the skipped keys as the server would have.</summary>
    public ImportSummary AddSkipped(ImportSummary summary) => summary with
    {
        Lines = summary.Lines + _skippedCount,
        Unselected = summary.Unselected is { } counts ? counts with { Same = counts.Same + _skippedCount } : null,
    };

    private static ulong Hash(string key, double writtenAt, bool isDelete) => XxHash3.HashToUInt64(
        MemoryMarshal.AsBytes(key.AsSpan()), BitConverter.DoubleToInt64Bits(isDelete ? -writtenAt : writtenAt));
}
