// The keys that an undo leaves, and how they are found.
using DynamoKv.Engine.DataApi;
using DynamoKv.Web.Api;
using DynamoKv.Web.Api.ImportExport;
using DynamoKv.Web.Api.Listings;

namespace DynamoKv.Web.Cli.Admin.Backups;

/// <summary>A key that has or may have had a version from the period, and that an undo does not restore.</summary>
/// <param name="Reason"><see cref="UndoRemainder.NotInBackup"/>, or a reason of <see cref="ImportSkip"/>.</param>
internal sealed record RemainingKey(KeyChange Change, string Reason);

/// <summary>Tracks the keys that have a version from the period, to find those that an undo leaves.</summary>
internal sealed class UndoRemainder
{
    public const string NotInBackup = "not_in_backup";

    // The reason is null once the key's line has been sent, unless the server then reports that it skipped the key.
    private readonly Dictionary<string, (KeyChange Change, string? Reason)> _keys = new(StringComparer.Ordinal);

    /// <summary>The keys that were neither restored nor already right, in key order.</summary>
    public IEnumerable<RemainingKey> Keys => _keys.Values.Where(one => one.Reason is not null)
        .OrderBy(one => Key.Of(one.Change.Key), Utf8KeyOrder.Instance)
        .Select(one => new RemainingKey(one.Change, one.Reason!));

    /// <summary>Lists the changed keys. If the server cannot list them, prints a warning and returns null.</summary>
    /// <param name="unchanged">Receives the keys that last changed before the period, if it is not null.</param>
    public static async Task<UndoRemainder?> QueryAsync(
        AdminCommandContext call, UndoPeriod period, string noun, UnchangedKeyFilter? unchanged)
    {
        var remainder = new UndoRemainder();
        var listed = new ChangePeriod(unchanged is null ? period.From : Instant.Zero, period.Until);
        var query = new ChangedKeyQuery(call.Client, listed, call.GetOption("prefix"));
        try
        {
            await foreach (var change in query.ReadAsync())
            {
                if (change.ChangedAt is not { } time || time >= ApiDtoMapper.ToSeconds(period.From))
                {
                    remainder._keys[change.Key] = (change, NotInBackup);
                }
                else if (change.Change is "written" or "deleted")
                {
                    unchanged?.Add(change.Key, time, isDelete: change.Change == "deleted");
                }
            }

            return remainder;
        }
        catch (RequestRejectedException rejection)
        {
            await call.WarnAsync(
                $"The command cannot check which changed keys remain, such as those created since the {noun}. "
                + rejection.Message);
            return null;
        }
    }

    public void RecordSent(string key)
    {
        if (_keys.TryGetValue(key, out var known))
        {
            _keys[key] = (known.Change, null);
        }
    }

    public void RecordSkip(string key, string reason)
    {
        if (_keys.TryGetValue(key, out var known))
        {
            _keys[key] = (known.Change, reason);
        }
        else if (reason == ImportSkip.Missing)
        {
            // The key's last version has been reaped, and may have been from the period.
            _keys[key] = (new KeyChange(key, ImportChange.Missing, null), reason);
        }
    }
}
