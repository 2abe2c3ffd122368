// The validated files that the 'restore' command sends to a running cluster.
namespace DynamoKv.Web.Cli.Admin.Backups;

/// <summary>A line in the export format.</summary>
/// <param name="Number">The number by which an error identifies the line. Numbers increase, but may have gaps.</param>
/// <param name="IsDelete">True if the line stands for a key that has only tombstones.</param>
internal readonly record struct SourceLine(long Number, Key Key, ReadOnlyMemory<byte> Bytes, bool IsDelete = false);

/// <summary>A backup or an export that has been validated, and can be read as the lines of an import.</summary>
internal interface IImportSource
{
    /// <summary>The word for the source in messages, such as "backup".</summary>
    string Noun { get; }

    /// <summary>The clusters of the data, with null if one is not stated. Handwritten lines have none.</summary>
    IReadOnlyList<string?> Clusters { get; }

    /// <summary>The time at which the backup or export started, or null if the files do not state it.</summary>
    Instant? TakenAt { get; }

    /// <summary>The selected keys that were left out because an import would refuse them.</summary>
    IReadOnlyList<Key> RefusedKeys { get; }

    /// <summary>The number of lines read so far that have the key of an earlier line.</summary>
    long RepeatedKeyCount { get; }

    /// <summary>Reads the lines of the keys that start with a prefix. Enumerate them only once.</summary>
    IEnumerable<SourceLine> ReadLines(string prefix);
}
