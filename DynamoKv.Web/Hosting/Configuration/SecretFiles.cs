using DynamoKv.Web.Cli;

namespace DynamoKv.Web.Hosting.Configuration;

/// <summary>
/// Loads settings from container-style secret files. Each file is named after a setting, with "__" in place of ":".
/// These settings override environment variables but not the command line.
/// </summary>
internal static class SecretFiles
{
    public const string FolderVariable = "DYNAMOKV_SECRETS";

    /// <exception cref="SettingException">The folder is missing, or a file is misnamed or unreadable.</exception>
    public static void AddTo(IConfigurationManager configuration)
    {
        if (configuration[FolderVariable] is not { Length: > 0 } folder)
        {
            return;
        }

        try
        {
            var secrets = new SecretFolder(Path.GetFullPath(HomePath.Expand(folder)));
            var files = secrets.List();
            if (files.Find(file => !IsSetting(file.Name)) is { } unknownFile)
            {
                throw new SettingException(
                    $"The file name {unknownFile.FullName} does not match a setting. Each file in the {FolderVariable} "
                    + "folder must be named after a setting, such as DynamoKv__Security__ClusterSecret. "
                    + $"Rename the file, or add the prefix '{SecretFolder.IgnorePrefix}' to skip it.");
            }

            configuration.Add(
                new Source(secrets, files.ToDictionary(SecretFolder.GetSetting, StringComparer.OrdinalIgnoreCase)));
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            throw new SettingException($"Cannot read the folder '{folder}' specified by {FolderVariable}: {error.Message}");
        }
    }

    /// <summary>Returns a setting's value, and reads its file again if the value came from a secret file.</summary>
    public static string? ReadCurrent(IConfigurationRoot configuration, string setting) =>
        configuration.Providers.LastOrDefault(provider => provider.TryGet(setting, out _)) is Source secrets
            ? secrets.Read(setting)
            : configuration[setting];

    // Names in the DynamoKv section are validated later, along with all other settings.
    private static bool IsSetting(string file) =>
        file.StartsWith(ServerOptions.SectionName + "__", StringComparison.OrdinalIgnoreCase) || IsHostSetting(file);

    private static bool IsHostSetting(string file) =>
        FrameworkSettings.Contains(file.Replace("__", ":", StringComparison.Ordinal))
        || file is CommandLine.NodeIdVariable or "PORT";

    /// <summary>Provides the settings of the files that the folder had at startup.</summary>
    internal sealed class Source(SecretFolder folder, Dictionary<string, FileInfo> files)
        : ConfigurationProvider, IConfigurationSource
    {
        public SecretFolder Folder => folder;

        public IConfigurationProvider Build(IConfigurationBuilder builder)
        {
            foreach (var setting in files.Keys)
            {
                Set(setting, Read(setting));
            }

            return this;
        }

        /// <summary>Returns whether a server would start with a file of this name, which is not a token file.</summary>
        public bool Accepts(FileInfo file) => SecretFolder.GetSetting(file) is var setting
            && (files.ContainsKey(setting) || IsHostSetting(file.Name) || SettingsBinder.IsDeclared(setting));

        public string Read(string setting) => SecretFolder.Read(files[setting]);
    }
}
