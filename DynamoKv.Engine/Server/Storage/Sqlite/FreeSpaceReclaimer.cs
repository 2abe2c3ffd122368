using Dapper;
using Microsoft.Data.Sqlite;

namespace DynamoKv.Engine.Storage.Sqlite;

/// <summary>Returns a database's free pages to the file system, a few at a time.</summary>
/// <remarks>A database from an older release supports this only after <see cref="Compact"/>.</remarks>
internal sealed class FreeSpaceReclaimer(SqliteConnection connection, SqliteCheckpointScheduler checkpoints)
{
    private const int BytesPerStep = 8 << 20, PagesPerCommit = 64, CommitsPerCheck = 64;

    // Under load, the commit log frees and reuses many pages in each cycle.
    private const int SparePagesAfterStep = 256, SparePagesAfterCommit = 8_192;

    private readonly bool _isEnabled = connection.QuerySingle<int>("PRAGMA auto_vacuum") != 0;
    private readonly long _pageBytes = connection.QuerySingle<long>("PRAGMA page_size");
    private long _commitCount;

    /// <summary>The size of the pages that are in use.</summary>
    public long UsedBytes => _pageBytes
        * (connection.QuerySingle<long>("PRAGMA page_count") - connection.QuerySingle<long>("PRAGMA freelist_count"));

    /// <param name="neededBytes">Free space that will soon be reused, and is therefore kept.</param>
    public bool HasSurplus(long neededBytes) =>
        HasFreePages(SparePagesAfterStep + (neededBytes / _pageBytes), share: 0.1);

    /// <summary>Call inside a transaction.</summary>
    public void ReclaimStep() => Reclaim((int)(BytesPerStep / _pageBytes));

    /// <summary>Call before each commit, so that a high write rate also returns space faster.</summary>
    public void ReclaimOccasionally()
    {
        if (++_commitCount % CommitsPerCheck == 0 && HasFreePages(SparePagesAfterCommit, share: 0.5))
        {
            Reclaim(PagesPerCommit);
        }
    }

    /// <summary>Rewrites the database in one transaction, through a temporary copy in the same folder.</summary>
    public void Compact()
    {
        // SQLite has no such setting per connection, so this one applies to the process until it is reset.
        var folder = Path.GetDirectoryName(connection.DataSource)!.Replace("'", "''", StringComparison.Ordinal);
        connection.Execute($"PRAGMA temp_store = FILE; PRAGMA temp_store_directory = '{folder}';");
        try
        {
            connection.Execute("PRAGMA auto_vacuum = INCREMENTAL; VACUUM;");
        }
        finally
        {
            connection.Execute("PRAGMA temp_store_directory = '';");
        }
    }

    private bool HasFreePages(long count, double share) => _isEnabled
        && connection.QuerySingle<long>("PRAGMA freelist_count") is var free && free > count
        && free > share * connection.QuerySingle<long>("PRAGMA page_count");

    private void Reclaim(int pages)
    {
        checkpoints.RecordTableChange();
        using var vacuum = new SqliteStatement(connection, $"PRAGMA incremental_vacuum({pages})");
        while (vacuum.Step())
        {
            // Each step frees one page.
        }
    }
}
