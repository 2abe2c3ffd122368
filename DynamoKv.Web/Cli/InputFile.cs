using DynamoKv.Engine.Scenarios.Text;
using DynamoKv.Web.Hosting.Configuration;
using DynamoKv.Web.Sessions.Hosting;

namespace DynamoKv.Web.Cli;

/// <summary>Reads the YAML and JSON files that commands are given, and reports their errors in one format.</summary>
internal static class InputFile
{
    // The parser's limit is in characters, and a character takes up to four bytes.
    private const int MaxBytes = 4 * YamlText.MaxLength;

    /// <exception cref="SettingException">The file is missing, unreadable or too large.</exception>
    public static byte[] Read(string path, int maxBytes = MaxBytes)
    {
        try
        {
            return Directory.Exists(path) ? throw CreateError($"'{path}' is a folder. Specify a file.")
                : !File.Exists(path) ? throw CreateMissingError(path)
                : new FileInfo(path).Length > maxBytes
                    ? throw CreateError($"'{path}' is larger than {maxBytes >> 20} MiB. Specify a smaller file.")
                : File.ReadAllBytes(path);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            throw CreateError($"Cannot read '{path}': {error.Message}");
        }
    }

    public static SettingException CreateMissingError(string path, string? advice = null) => CreateError(
        $"The file or folder '{path}' does not exist. {PastedCharacter.In(path)?.Advice ?? advice}".TrimEnd());

    /// <summary>Creates an error whose lines cannot control the terminal, even if they quote the file.</summary>
    public static SettingException CreateError(params IEnumerable<string> lines) =>
        new(string.Join(Environment.NewLine, lines.Select(TerminalText.Escape)));
}
