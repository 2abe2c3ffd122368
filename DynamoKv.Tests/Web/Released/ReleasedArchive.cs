using Dapper;
using DynamoKv.Engine.Archive;
using DynamoKv.Tests.Storage.Released;
using Microsoft.Data.Sqlite;

namespace DynamoKv.Tests.Released;

/// <summary>Unpacks a released archive as if its newest run had just been saved, because old runs expire.</summary>
internal static class ReleasedArchive
{
    /// <summary>Returns the path of the file, which has the name that a server opens.</summary>
    public static string Unpack(string commit, string folder, string kind = "archive.db")
    {
        var path = Path.Combine(folder, ArchiveDatabase.FileName);
        File.Move(ReleasedFiles.Unpack(commit, kind, folder), path, overwrite: true);
        using var database = new SqliteConnection($"Data Source={path};Pooling=False");
        var age = database.ExecuteScalar<long>("SELECT unixepoch() * 1000 - max(kept_at) FROM runs");
        database.Execute("UPDATE runs SET kept_at = kept_at + @age", new { age });
        return path;
    }
}
