// Reads the text files that commands are given, with a limit on the length of a line.
using DynamoKv.Web.Api.Http.Bodies;

namespace DynamoKv.Web.Cli;

/// <summary>Thrown when a line of a file exceeds its limit.</summary>
internal sealed class LineTooLongException(string message) : IOException(message);

/// <summary>Reads the nonblank lines of a file, and stops as soon as a line exceeds its limit.</summary>
internal static class LineFile
{
    // A row of 100 maximum-size siblings takes 134 MiB in a backup, and concurrent coordinators can each add that many.
    private const int MaxLineMebibytes = 512;

    // A line is held as buffers, as an array and as UTF-16, so a longer one would exhaust the memory.
    private const int MemoryPerLineByte = 4;

    public static int MaxLineBytes { get; } = GetMaxLineBytes(GC.GetGCMemoryInfo().TotalAvailableMemoryBytes);

    public static int GetMaxLineBytes(long memoryBytes) =>
        (int)Math.Min(MaxLineMebibytes, (memoryBytes / MemoryPerLineByte) >> 20) << 20;

    /// <exception cref="LineTooLongException">A line exceeds the limit.</exception>
    public static IEnumerable<string> Read(string path) => Read(File.OpenRead(path), path);

    /// <summary>Reads a stream once, and closes it.</summary>
    /// <param name="name">The name to use in the error message.</param>
    /// <exception cref="LineTooLongException">A line exceeds the limit.</exception>
    public static IEnumerable<string> Read(Stream stream, string name, int? maxLineBytes = null) =>
        ReadNumbered(stream, name, maxLineBytes).Select(line => line.Text);

    /// <inheritdoc cref="Read(Stream, string, int?)"/>
    public static IEnumerable<(long Number, string Text)> ReadNumbered(
        Stream stream, string name, int? maxLineBytes = null) =>
        ReadBytes(stream, name, maxLineBytes).Select(line => (line.Number, Encoding.UTF8.GetString(line.Bytes.Span)));

    /// <summary>Reads a stream once, and closes it. A line is valid only until the next line is requested.</summary>
    /// <inheritdoc cref="Read(Stream, string, int?)"/>
    public static IEnumerable<ReadOnlyMemory<byte>> ReadUtf8(Stream stream, string name) =>
        ReadBytes(stream, name, maxLineBytes: null).Select(line => line.Bytes);

    private static IEnumerable<(long Number, ReadOnlyMemory<byte> Bytes)> ReadBytes(
        Stream stream, string name, int? maxLineBytes)
    {
        using var source = stream;
        var limit = maxLineBytes ?? MaxLineBytes;
        var reader = new NdjsonLineReader(source, limit) { ReportsLongLineAtOnce = true };
        foreach (var line in reader.ReadAsync(CancellationToken.None).ToBlockingEnumerable())
        {
            var bytes = line?.TrimEnd((byte)'\r') ?? throw new LineTooLongException(
                $"Line {reader.LineNumber} of {name} exceeds the {limit >> 20} MiB limit. Check that this is the right "
                + "file, and that it is not damaged."
                + (maxLineBytes is null && limit >> 20 < MaxLineMebibytes
                    ? $" With more memory, the limit rises to {MaxLineMebibytes} MiB."
                    : ""));
            if (bytes.Span is [(byte)'{', ..] || !string.IsNullOrWhiteSpace(Encoding.UTF8.GetString(bytes.Span)))
            {
                yield return (reader.LineNumber, bytes);
            }
        }
    }
}
