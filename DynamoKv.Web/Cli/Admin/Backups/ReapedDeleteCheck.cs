using System.IO.Hashing;
using System.Runtime.InteropServices;
using System.Text.Json;
using System.Text.Json.Nodes;
using DynamoKv.Engine.DataApi;
using DynamoKv.Web.Api;
using DynamoKv.Web.Api.ImportExport;
using DynamoKv.Web.Cli.Data;

namespace DynamoKv.Web.Cli.Admin.Backups;

/// <summary>Finds the copies that an import leaves because the source has already reaped their deletes.</summary>
/// <remarks>
/// A cluster does not remember its imports, but each copy states the time of its backup. So the check lists the keys
/// that this backup has no record of, and asks the server which are copies from before the latest reaped delete.
/// </remarks>
internal sealed class ReapedDeleteCheck(AdminCommandContext call, Instant reapedUntil)
{
    private const int KeysPerRequest = 1_000;
    private const int MaxNamedKeys = 10;

    private readonly HashSet<ulong> _recorded = []; // The keys themselves would need far more memory.
    private readonly List<string> _examples = [];

    /// <summary>The number of such copies that have been found.</summary>
    public long Count { get; private set; }

    /// <summary>Returns null if there is nothing to check. Call it before the backup's lines are read.</summary>
    public static async Task<ReapedDeleteCheck?> StartAsync(AdminCommandContext call, BackupImportSource backup)
    {
        await call.WarnAsync(backup.ReapedUntil is null
            ? "The backup is from an older release, so it does not state whether its cluster has reaped deletes. Any "
                + "key whose delete was reaped since an earlier import stays in this cluster."
            : null);
        if (backup.ReapedUntil is not { } time || time == Instant.Zero)
        {
            return null;
        }

        var check = new ReapedDeleteCheck(call, time);
        backup.KeyObserver = key => check._recorded.Add(Hash(key.Text));
        return check;
    }

    /// <summary>Returns a warning if deleted keys may have stayed, or null if none has.</summary>
    public async Task<string?> RunAsync()
    {
        var cause = $"The source has reaped its deletes until {UtcTimeText.ToSecond(reapedUntil)}";
        var query = new ChangedKeyQuery(call.Client, new ChangePeriod(Instant.Zero, null), call.GetOption("prefix"));
        try
        {
            await foreach (var keys in query.ReadAsync().Select(change => change.Key)
                .Where(key => !_recorded.Contains(Hash(key))).Chunk(KeysPerRequest))
            {
                await CountCopiesAsync(keys);
            }
        }
        catch (Exception failure) when (failure is RequestRejectedException or ServerUnreachableException)
        {
            return $"{cause}, and the command cannot check whether the keys of an earlier import have stayed for that "
                + $"reason. {failure.Message}";
        }

        var examples = _examples.Count == 0 ? "" : $", including {string.Join(", ", _examples)}";
        return Count == 0 ? null
            : $"{cause}, which is later than a backup that was imported before. This cluster keeps "
                + $"{CountedNoun.Format(Count, "key")} that the source may have deleted{examples}. Delete such keys, "
                + "or import the backup into an empty cluster.";
    }

    private async Task CountCopiesAsync(string[] keys)
    {
        var query = QueryString.Create(ImportParameters.DryRun.Name, "true")
            .Add(ImportParameters.SourceDeletes.Name, ImportParameters.CountDeletes);
        var (summary, details) = await ImportRequest.SendAsync(call.Client, query, [.. keys.Select(CreateLine)]);
        if (summary is not { Failed: 0, SourceDeletes: { } counts })
        {
            throw new RequestRejectedException("The server could not read every key. Run the command again.");
        }

        // A server of 0.13.0 does not tell copies from the keys of its own clients.
        Count += counts.Unrecorded ?? counts.Kept;
        _examples.AddRange(details.Take(MaxNamedKeys - _examples.Count)
            .Select(line => DataText.Quote(JsonSerializer.Deserialize(line, ApiJson.Default.ImportChange)!.Key)));
    }

    private SourceLine CreateLine(string key, int index)
    {
        var line = new JsonObject
        {
            ["key"] = key,
            ["siblings"] = new JsonArray(),
            ["exported_at"] = ApiDtoMapper.ToSeconds(reapedUntil),
        };
        return new SourceLine(index + 1, Key.Of(key), Encoding.UTF8.GetBytes(line.ToJsonString()), IsDelete: true);
    }

    private static ulong Hash(string key) => XxHash3.HashToUInt64(MemoryMarshal.AsBytes(key.AsSpan()));
}
