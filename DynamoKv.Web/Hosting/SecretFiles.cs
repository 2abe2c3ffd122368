using Microsoft.Extensions.FileProviders;

namespace DynamoKv.Web.Hosting;

/// <summary>
/// Settings that stand in files, as containers are given their secrets: the file's name is the setting with __ for the
/// colons. They count more than the environment and less than the command line.
/// </summary>
internal static class SecretFiles
{
    /// <summary>The variable of the environment that names their folder.</summary>
    public const string Variable = "DYNAMOKV_SECRETS";

    private const string Ignored = "ignore.";

    /// <exception cref="SettingException">When there is no such folder, or a file of it can't be read.</exception>
    public static void AddTo(IConfigurationManager configuration)
    {
        if (configuration[Variable] is not { Length: > 0 } folder)
        {
            return;
        }

        try
        {
            using var provider = new PhysicalFileProvider(Path.GetFullPath(folder)); // without those whose names begin with a dot, as Kubernetes makes them
            var files = provider.GetDirectoryContents("").Where(file => !file.IsDirectory && !file.Name.StartsWith(Ignored, StringComparison.Ordinal)).ToList();
            if (files.Find(file => !IsSetting(file.Name)) is { } stranger)
            {
                throw new SettingException(
                    $"The file name {stranger.PhysicalPath} does not match a setting. Each file in the {Variable} "
                    + "folder must be named after a setting, such as DynamoKv__Security__ClusterSecret. "
                    + $"Rename the file, or add the prefix '{Ignored}' to skip it.");
            }

            configuration.AddInMemoryCollection(files.ToDictionary(
                file => file.Name.Replace("__", ":", StringComparison.Ordinal), file => (string?)SettingFiles.Read(file.PhysicalPath!).TrimEnd('\n')));
        }
        catch (Exception unreadable) when (unreadable is IOException or UnauthorizedAccessException)
        {
            throw new SettingException($"Cannot read the folder '{folder}' specified by {Variable}: {unreadable.Message}");
        }
    }

    // What is in our own section is checked with all other settings.
    private static bool IsSetting(string file) =>
        file.StartsWith(ServerOptions.Section + "__", StringComparison.OrdinalIgnoreCase)
        || FrameworkSettings.Contain(file.Replace("__", ":", StringComparison.Ordinal)) || file is CommandLine.NodeIdVariable or "PORT";
}
