using System.Buffers;
using System.Buffers.Text;
using System.IO.Compression;

namespace DynamoKv.Engine.Texts;

/// <summary>Compresses text with Deflate and encodes the result as Base64url for use in links.</summary>
internal static class UrlTextCodec
{
    /// <summary>The maximum length of the decompressed text, in characters.</summary>
    public const int MaxLength = 500_000;

    public static string Encode(string text)
    {
        using var packed = new MemoryStream();
        using (var compressor = new DeflateStream(packed, CompressionLevel.SmallestSize))
        {
            compressor.Write(Encoding.UTF8.GetBytes(text));
        }

        return Base64Url.EncodeToString(packed.ToArray());
    }

    /// <exception cref="InvalidDataException">The data is truncated or corrupt.</exception>
    public static string Decode(string packed)
    {
        try
        {
            using var decompressor = new DeflateStream(new MemoryStream(Base64Url.DecodeFromChars(packed)), CompressionMode.Decompress);
            using var text = new StreamReader(decompressor, Encoding.UTF8);
            var buffer = ArrayPool<char>.Shared.Rent(MaxLength); // Longer text is truncated and then fails to parse.
            var decoded = new string(buffer, 0, text.ReadBlock(buffer, 0, MaxLength));
            ArrayPool<char>.Shared.Return(buffer);
            return decoded;
        }
        catch (Exception exception) when (exception is FormatException or InvalidDataException or InvalidOperationException or IOException)
        {
            throw new InvalidDataException("The link is incomplete. Copy the entire link and try again.", exception);
        }
    }
}
