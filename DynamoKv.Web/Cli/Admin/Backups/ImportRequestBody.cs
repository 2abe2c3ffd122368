using System.Net;
using System.Net.Http.Headers;
using DynamoKv.Engine.Storage.Backup;
using DynamoKv.Web.Api.ImportExport;

namespace DynamoKv.Web.Cli.Admin.Backups;

/// <summary>
/// Streams the next lines of a source as the body of an import. It sends blank lines for the numbers that the source
/// skips, so that the server's line numbers match the file's.
/// </summary>
internal sealed class ImportRequestBody : HttpContent
{
    private const int BufferSize = 64 * 1024;

    private static readonly byte[] LineFeed = [(byte)'\n'];

    private readonly IEnumerator<SourceLine> _lines;
    private readonly long _maxLines;

    /// <param name="lines">The source, positioned on the first line to send.</param>
    /// <param name="lastNumber">The number of the last line that an earlier request sent, or 0.</param>
    public ImportRequestBody(IEnumerator<SourceLine> lines, long lastNumber, long maxLines)
    {
        (_lines, LastNumber, _maxLines) = (lines, lastNumber, maxLines);
        Headers.ContentType = new MediaTypeHeaderValue(ImportExportEndpoints.NdjsonContentType);
    }

    public long LastNumber { get; private set; }

    public long SentCount { get; private set; }

    /// <summary>True if the source is positioned on a line that was not sent.</summary>
    public bool HasMoreLines { get; private set; } = true;

    protected override async Task SerializeToStreamAsync(Stream stream, TransportContext? context)
    {
        var buffered = new BufferedStream(stream, BufferSize); // Disposing it would close the connection's stream.
        while (HasMoreLines && SentCount < _maxLines)
        {
            while (++LastNumber < _lines.Current.Number)
            {
                await buffered.WriteAsync(LineFeed);
            }

            await buffered.WriteAsync(_lines.Current.Bytes);
            await buffered.WriteAsync(LineFeed);
            SentCount++;
            HasMoreLines = MoveNext();
        }

        await buffered.FlushAsync();
    }

    protected override bool TryComputeLength(out long length)
    {
        length = 0;
        return false;
    }

    // The HTTP client would report a failure to read the file as a failure of the connection.
    private bool MoveNext()
    {
        try
        {
            return _lines.MoveNext();
        }
        catch (Exception error) when (error is IOException or BackupRefusedException or ApiException)
        {
            throw new RestoreRefusedException(
                "The import stopped, because a file changed or became unreadable after it was checked: "
                + $"{((error as BackupRefusedException)?.Reason ?? error.Message).TrimEnd('.')}. Some keys may have "
                + "been imported. Run the command again.");
        }
    }
}
