using DynamoKv.Engine.Storage.Files;

namespace DynamoKv.Web.Sessions.Library;

/// <summary>
/// Stores named text files in one folder, which is created on the first write. Names are limited to lowercase letters,
/// digits and hyphens, which prevents path traversal. Not thread-safe.
/// </summary>
internal sealed class FileTextStore(string root) : ITextStore
{
    /// <summary>The maximum length of a file, in characters.</summary>
    public const int MaxLength = 32_000;

    public const int MaxNameLength = 80;

    private const string Extension = ".yaml";

    public static bool IsValidName(string name) => name is { Length: > 0 and <= MaxNameLength }
        && name.All(character => char.IsAsciiLetterLower(character) || char.IsAsciiDigit(character) || character == '-');

    public static void ValidateLength(string text)
    {
        if (text.Length > MaxLength)
        {
            throw new SaveRejectedException(string.Create(CultureInfo.InvariantCulture, $"The text has {text.Length:N0} characters, but the limit is {MaxLength:N0}."));
        }
    }

    /// <inheritdoc/>
    public IEnumerable<string> GetNames() => Directory.Exists(root)
        ? Directory.EnumerateFiles(root, "*" + Extension).Select(file => Path.GetFileNameWithoutExtension(file)).Where(IsValidName)
        : [];

    /// <inheritdoc/>
    public byte[]? Read(string name) =>
        IsValidName(name) && new FileInfo(GetPath(name)) is { Exists: true, Length: <= MaxLength * 4 } file ? File.ReadAllBytes(file.FullName) : null;

    /// <inheritdoc/>
    public void Write(string name, string text)
    {
        Directory.CreateDirectory(root);
        AtomicFile.Write(GetPath(name), text);
    }

    /// <inheritdoc/>
    public void Delete(string name)
    {
        if (IsValidName(name) && Directory.Exists(root))
        {
            File.Delete(GetPath(name));
        }
    }

    private string GetPath(string name) => Path.Combine(root, name + Extension);
}
