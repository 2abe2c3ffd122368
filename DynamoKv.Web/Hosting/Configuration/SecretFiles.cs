using DynamoKv.Web.Cli;
using Microsoft.Extensions.FileProviders;

namespace DynamoKv.Web.Hosting.Configuration;

/// <summary>
/// Loads settings from container-style secret files. Each file is named after a setting, with "__" in place of ":".
/// These settings override environment variables but not the command line.
/// </summary>
internal static class SecretFiles
{
    public const string FolderVariable = "DYNAMOKV_SECRETS";

    private const string IgnorePrefix = "ignore.";

    /// <exception cref="SettingException">The folder is missing, or a file is misnamed or unreadable.</exception>
    public static void AddTo(IConfigurationManager configuration)
    {
        if (configuration[FolderVariable] is not { Length: > 0 } folder)
        {
            return;
        }

        try
        {
            // Skips dotfiles, which Kubernetes creates.
            using var provider = new PhysicalFileProvider(Path.GetFullPath(HomePath.Expand(folder)));
            var files = provider.GetDirectoryContents("").Where(file => !file.IsDirectory && !file.Name.StartsWith(IgnorePrefix, StringComparison.Ordinal)).ToList();
            if (files.Find(file => !IsSetting(file.Name)) is { } unknownFile)
            {
                throw new SettingException(
                    $"The file name {unknownFile.PhysicalPath} does not match a setting. Each file in the {FolderVariable} "
                    + "folder must be named after a setting, such as DynamoKv__Security__ClusterSecret. "
                    + $"Rename the file, or add the prefix '{IgnorePrefix}' to skip it.");
            }

            configuration.Add(new SecretSource(files.ToDictionary(
                file => file.Name.Replace("__", ":", StringComparison.Ordinal), file => file.PhysicalPath!,
                StringComparer.OrdinalIgnoreCase)));
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            throw new SettingException($"Cannot read the folder '{folder}' specified by {FolderVariable}: {error.Message}");
        }
    }

    /// <summary>Returns a setting's value, and reads its file again if the value came from a secret file.</summary>
    public static string? ReadCurrent(IConfigurationRoot configuration, string setting) =>
        configuration.Providers.LastOrDefault(provider => provider.TryGet(setting, out _)) is SecretSource secrets
            ? secrets.Read(setting)
            : configuration[setting];

    // Names in the DynamoKv section are validated later, along with all other settings.
    private static bool IsSetting(string file) =>
        file.StartsWith(ServerOptions.SectionName + "__", StringComparison.OrdinalIgnoreCase)
        || FrameworkSettings.Contains(file.Replace("__", ":", StringComparison.Ordinal)) || file is CommandLine.NodeIdVariable or "PORT";

    private sealed class SecretSource(Dictionary<string, string> paths) : ConfigurationProvider, IConfigurationSource
    {
        public IConfigurationProvider Build(IConfigurationBuilder builder)
        {
            foreach (var setting in paths.Keys)
            {
                Set(setting, Read(setting));
            }

            return this;
        }

        public string Read(string setting) => SettingsFileReader.Read(paths[setting]).TrimEnd('\n');
    }
}
