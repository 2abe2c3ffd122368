using DynamoKv.Engine.Storage.Files;

namespace DynamoKv.Web.Sessions.Library;

/// <summary>
/// Texts that people saved on this server: one file each in a folder. A file is called like its text, and that is made
/// of lower-case letters, digits and hyphens: no name leads out of the folder. Not thread-safe.
/// </summary>
/// <param name="root">The folder; made when something is saved.</param>
internal sealed class SavedTexts(string root) : ITextStore
{
    /// <summary>The longest text, in characters.</summary>
    public const int MaxLength = 32_000;

    /// <summary>The longest name.</summary>
    public const int MaxNameLength = 80;

    private const string Extension = ".yaml";

    /// <summary>Whether a name may name a text.</summary>
    public static bool IsName(string name) => name is { Length: > 0 and <= MaxNameLength }
        && name.All(letter => char.IsAsciiLetterLower(letter) || char.IsAsciiDigit(letter) || letter == '-');

    /// <summary>Refuses a text that is too long.</summary>
    /// <exception cref="NotSavedException">When it is.</exception>
    public static void Check(string text)
    {
        if (text.Length > MaxLength)
        {
            throw new NotSavedException(string.Create(CultureInfo.InvariantCulture, $"The text has {text.Length:N0} characters, but the limit is {MaxLength:N0}."));
        }
    }

    /// <inheritdoc/>
    public IEnumerable<string> Names() => Directory.Exists(root)
        ? Directory.EnumerateFiles(root, "*" + Extension).Select(file => Path.GetFileNameWithoutExtension(file)).Where(IsName)
        : [];

    /// <inheritdoc/>
    public byte[]? Read(string name) =>
        IsName(name) && new FileInfo(PathOf(name)) is { Exists: true, Length: <= MaxLength * 4 } file ? File.ReadAllBytes(file.FullName) : null;

    /// <inheritdoc/>
    public void Write(string name, string text)
    {
        Directory.CreateDirectory(root);
        AtomicFile.Write(PathOf(name), text);
    }

    /// <inheritdoc/>
    public void Delete(string name)
    {
        if (IsName(name) && Directory.Exists(root))
        {
            File.Delete(PathOf(name));
        }
    }

    private string PathOf(string name) => Path.Combine(root, name + Extension);
}
