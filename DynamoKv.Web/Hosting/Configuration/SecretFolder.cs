namespace DynamoKv.Web.Hosting.Configuration;

/// <summary>A folder in which each file holds one setting, and is named after it with "__" in place of ":".</summary>
internal sealed class SecretFolder(string path)
{
    public const string IgnorePrefix = "ignore.";

    // By default, a folder that cannot be read would look empty.
    private static readonly EnumerationOptions ListingOptions = new() { IgnoreInaccessible = false };

    public string Path => path;

    public static string GetSetting(FileInfo file) => file.Name.Replace("__", ":", StringComparison.Ordinal);

    public static string Read(FileInfo file) => SettingsFileReader.Read(file.FullName).TrimEnd('\n');

    /// <summary>Lists the files that the folder has now, except for dotfiles, which Kubernetes creates.</summary>
    /// <exception cref="IOException">The folder is missing or cannot be read.</exception>
    /// <exception cref="UnauthorizedAccessException">The process may not list the folder.</exception>
    public List<FileInfo> List() =>
    [
        .. new DirectoryInfo(path).EnumerateFiles("*", ListingOptions)
            .Where(file => !file.Name.StartsWith('.') && !file.Name.StartsWith(IgnorePrefix, StringComparison.Ordinal)),
    ];
}
