using System.IO.Compression;
using DynamoKv.Web.Api.Http.Bodies;

namespace DynamoKv.Web.Cli.Admin.Backups;

/// <summary>Decompresses a file or pipe, and reports damaged data as an <see cref="IOException"/>.</summary>
internal sealed class GzipInput(Stream compressed) : BodyStream
{
    private readonly GZipStream _content = new(compressed, CompressionMode.Decompress);

    /// <summary>The first bytes of every gzip file.</summary>
    public static ReadOnlySpan<byte> Signature => [0x1F, 0x8B];

    /// <summary>Checks the signature of an open file, and rewinds the file.</summary>
    public static bool IsCompressed(FileStream file)
    {
        var isCompressed = file.ReadByte() == Signature[0] && file.ReadByte() == Signature[1];
        file.Position = 0;
        return isCompressed;
    }

    public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
    {
        try
        {
            return await _content.ReadAsync(buffer, cancellationToken);
        }
        catch (InvalidDataException error)
        {
            throw new IOException(
                "The file cannot be decompressed, because its gzip data is truncated or corrupt. Use another copy.",
                error);
        }
    }

    protected override void Dispose(bool disposing)
    {
        if (disposing)
        {
            _content.Dispose();
        }

        base.Dispose(disposing);
    }
}
