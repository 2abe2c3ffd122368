using System.Buffers.Text;
using System.IO.Compression;

namespace DynamoKv.Web.Sessions.Links;

/// <summary>Text as it stands in an address: compressed, in letters that need no escape.</summary>
internal static class PackedText
{
    /// <summary>The most characters that it may come to.</summary>
    private const int MaxLength = 500_000;

    /// <summary>Packs a text.</summary>
    public static string Pack(string text)
    {
        using var packed = new MemoryStream();
        using (var packer = new DeflateStream(packed, CompressionLevel.SmallestSize))
        {
            packer.Write(Encoding.UTF8.GetBytes(text));
        }

        return Base64Url.EncodeToString(packed.ToArray());
    }

    /// <summary>The text of it.</summary>
    /// <exception cref="InvalidDataException">When it is not whole.</exception>
    public static string Unpack(string packed)
    {
        try
        {
            using var unpacker = new DeflateStream(new MemoryStream(Base64Url.DecodeFromChars(packed)), CompressionMode.Decompress);
            using var text = new StreamReader(unpacker, Encoding.UTF8);
            var letters = new char[MaxLength]; // a longer one is no scenario any more, and refused as such
            return new string(letters, 0, text.ReadBlock(letters));
        }
        catch (Exception broken) when (broken is FormatException or InvalidDataException or InvalidOperationException or IOException)
        {
            throw new InvalidDataException("The link is incomplete. Copy the entire link and try again.", broken);
        }
    }
}
