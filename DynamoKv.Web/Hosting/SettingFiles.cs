using Microsoft.Extensions.Configuration.Json;

namespace DynamoKv.Web.Hosting;

/// <summary>
/// Looks whether files with settings are in an encoding that is read. The framework reads them, and puts the same sign
/// for every byte that it does not know: two names would become one.
/// </summary>
internal static class SettingFiles
{
    /// <exception cref="SettingException">When one is in another encoding; names it.</exception>
    public static void Check(IConfigurationBuilder configuration)
    {
        foreach (var source in configuration.Sources.OfType<JsonConfigurationSource>())
        {
            if (source is { Path: { } name, FileProvider: { } folder } && folder.GetFileInfo(name) is { Exists: true, PhysicalPath: { } path })
            {
                Read(path);
            }
        }
    }

    /// <summary>The text of a file that holds settings, or one.</summary>
    /// <exception cref="SettingException">When it is in an encoding that is not read; names it.</exception>
    /// <exception cref="IOException">When the file can't be read.</exception>
    public static string Read(string path)
    {
        try
        {
            return TextDecoding.Decode(File.ReadAllBytes(path));
        }
        catch (TextEncodingException wrong)
        {
            throw new SettingException(
                $"Cannot read {path} (line {wrong.Line}, column {wrong.Column}). "
                + $"The text is {wrong.Cause}. Save the file as UTF-8.");
        }
    }
}
