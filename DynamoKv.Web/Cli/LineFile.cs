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
        Stream stream, string name, int? maxLineBytes = null)
    {
        using var source = stream;
        var limit = maxLineBytes ?? MaxLineBytes;
        var reader = new NdjsonLineReader(source, limit) { ReportsLongLineAtOnce = true };
        foreach (var line in reader.ReadAsync(CancellationToken.None).ToBlockingEnumerable())
        {
            var bytes = line ?? throw new LineTooLongException(
                $"Line {reader.LineNumber} of {name} exceeds the {limit >> 20} MiB limit. Check that this is the right "
                + "file, and that it is not damaged."
                + (maxLineBytes is null && limit >> 20 < MaxLineMebibytes
                    ? $" With more memory, the limit rises to {MaxLineMebibytes} MiB."
                    : ""));
            var text = Encoding.UTF8.GetString(bytes.Span.TrimEnd((byte)'\r'));
            if (!string.IsNullOrWhiteSpace(text))
            {
                yield return (reader.LineNumber, text);
            }
        }
    }
}
