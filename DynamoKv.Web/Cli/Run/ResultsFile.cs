using System.Text.Json;
using DynamoKv.Engine.RunRecords;
using DynamoKv.Engine.Storage.Files;

namespace DynamoKv.Web.Cli.Run;

/// <summary>Reads and writes results.jsonl one line at a time, because a long sweep does not fit in memory.</summary>
internal static class ResultsFile
{
    /// <summary>Reads the valid lines on demand, including every line of a repeated run.</summary>
    public static IEnumerable<RunRecord> Read(string path) =>
        File.Exists(path) ? LineFile.Read(path).Select(RunRecord.FromJsonLine).OfType<RunRecord>() : [];

    /// <summary>Drops any partial line left by a killed process, and all but the last line of a repeated run.</summary>
    public static void Normalize(string path)
    {
        Write(path, Read(path));
        Sort(path, [.. File.ReadLines(path).Select(Encoding.UTF8.GetBytes).Select(ReadKey).Distinct()]);
    }

    public static void Write(string path, IEnumerable<RunRecord> records) => AtomicFile.Write(path, stream =>
    {
        foreach (var record in records)
        {
            stream.Write(Encoding.UTF8.GetBytes(record.ToJsonLine() + "\n"));
        }
    });

    /// <summary>Puts the lines in the order of the keys. If a run was repeated, its last line is kept.</summary>
    public static void Sort(string path, IEnumerable<(string, string, ulong)> order)
    {
        var lines = new Dictionary<(string, string, ulong), (long Offset, int Length)>();
        var offset = 0L;
        foreach (var line in File.Exists(path) ? File.ReadLines(path).Select(Encoding.UTF8.GetBytes) : [])
        {
            lines[ReadKey(line)] = (offset, line.Length + 1);
            offset += line.Length + 1;
        }

        AtomicFile.Write(path, stream =>
        {
            using var unsorted = File.OpenHandle(path, FileMode.OpenOrCreate);
            foreach (var (start, length) in order.Select(key => lines[key]))
            {
                var line = new byte[length];
                RandomAccess.Read(unsorted, line, start);
                stream.Write(line);
            }
        });
    }

    // Normalize has rewritten the file, so every line starts with these three properties and ends with LF.
    private static (string, string, ulong) ReadKey(byte[] line)
    {
        var reader = new Utf8JsonReader(line);
        reader.Read();
        return (ReadValue(ref reader).GetString()!, ReadValue(ref reader).GetString()!, ReadValue(ref reader).GetUInt64());

        static Utf8JsonReader ReadValue(ref Utf8JsonReader reader)
        {
            reader.Read();
            reader.Read();
            return reader;
        }
    }
}
