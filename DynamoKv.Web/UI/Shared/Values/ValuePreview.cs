using System.Buffers;
using System.Text.Unicode;

namespace DynamoKv.Web.UI.Shared.Values;

/// <summary>Shows the start of a text value, or the type and size of any other value.</summary>
internal static class ValuePreview
{
    private const int BytesPerKibibyte = 1024;

    /// <summary>Decodes the whole characters in a value's first bytes. Returns null if they are not text.</summary>
    public static string? Decode(ReadOnlyMemory<byte> value, string contentType, int maxBytes)
    {
        if (!TextMediaTypes.IsText(contentType))
        {
            return null;
        }

        var start = value.Span[..Math.Min(maxBytes, value.Length)];
        var text = new char[start.Length];
        var status = Utf8.ToUtf16(
            start, text, out _, out var length, replaceInvalidSequences: false, isFinalBlock: value.Length <= maxBytes);
        return status == OperationStatus.InvalidData ? null : new string(text, 0, length);
    }

    /// <summary>Returns a value's type and size, such as "image/png, 14 KiB".</summary>
    public static string Describe(Sibling version)
    {
        var size = version.Value.Length switch
        {
            1 => ValueText.OneByte,
            < 10 * BytesPerKibibyte and var bytes => TextTemplate.Format(ValueText.Bytes, bytes),
            var bytes => TextTemplate.Format(ValueText.Kibibytes, (double)bytes / BytesPerKibibyte),
        };
        return version.ContentType.Length == 0 ? size : $"{version.ContentType}, {size}";
    }
}
