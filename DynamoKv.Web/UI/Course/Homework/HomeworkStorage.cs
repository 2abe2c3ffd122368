using DynamoKv.Web.UI.Shared.Preferences;

namespace DynamoKv.Web.UI.Course.Homework;

/// <summary>Keeps assignments and answers in browser storage, compressed so that a server can read them back.</summary>
internal sealed class HomeworkStorage(BrowserStorage browser)
{
    public const string KeyPrefix = "dynamokv-homework:";

    /// <summary>A server accepts at most 256 KiB in one message from the browser.</summary>
    private const int MaxStoredLength = 100_000;

    /// <summary>Returns the stored text, null if nothing is stored, or empty text if the entry is damaged.</summary>
    public async Task<string?> ReadAsync(string name)
    {
        try
        {
            return await browser.ReadAsync(KeyPrefix + name) is { } packed ? UrlTextCodec.Decode(packed) : null;
        }
        catch (InvalidDataException)
        {
            return "";
        }
    }

    /// <summary>Returns false if the text is too long, or if storage is full or blocked.</summary>
    public async Task<bool> TryWriteAsync(string name, string text) =>
        text.Length <= UrlTextCodec.MaxLength && UrlTextCodec.Encode(text) is { Length: <= MaxStoredLength } packed
        && await browser.TryWriteAsync(KeyPrefix + name, packed);
}
