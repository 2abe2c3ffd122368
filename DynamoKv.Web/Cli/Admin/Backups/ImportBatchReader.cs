using DynamoKv.Engine.Storage.Backup;
using DynamoKv.Web.Api.ImportExport;

namespace DynamoKv.Web.Cli.Admin.Backups;

/// <summary>Divides the lines of an import into requests, each of which should take about the same time.</summary>
/// <remarks>Only a response confirms its lines, so the duration of a request is the time without progress.</remarks>
internal sealed class ImportBatchReader(IEnumerator<SourceLine> lines, TimeSpan targetDuration)
{
    private const int FirstWeight = 128;
    private const int BytesPerWeight = 4 << 10;

    // A response lists a limited number of keys.
    private const int MaxWeight = ImportTarget.MaxListedChanges;

    private volatile int _weight = FirstWeight;

    /// <summary>Returns the lines of the next request, or none at the end of the source.</summary>
    public List<SourceLine> Read()
    {
        var batch = new List<SourceLine>();
        for (var left = _weight; left > 0 && MoveNext(); left -= GetWeight(lines.Current))
        {
            batch.Add(lines.Current);
        }

        return batch;
    }

    public void RecordDuration(List<SourceLine> batch, TimeSpan duration) =>
        _weight = (int)Math.Clamp(batch.Sum(GetWeight) * Math.Min(targetDuration / duration, 4), 1, MaxWeight);

    private static int GetWeight(SourceLine line) => 1 + (line.Bytes.Length / BytesPerWeight);

    private bool MoveNext()
    {
        try
        {
            return lines.MoveNext();
        }
        catch (Exception error) when (error is IOException or BackupRefusedException or ApiException)
        {
            throw new RestoreRefusedException(
                "A file changed or became unreadable after it was checked: "
                + $"{((error as BackupRefusedException)?.Reason ?? error.Message).TrimEnd('.')}.");
        }
    }
}
