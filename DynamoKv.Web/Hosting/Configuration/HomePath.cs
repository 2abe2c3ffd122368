namespace DynamoKv.Web.Hosting.Configuration;

/// <summary>Expands a leading "~", which shells leave as it is in "--data=~/store", in quotes and in files.</summary>
internal static class HomePath
{
    private const string Tilde = "~";

    private static readonly string[] PathSettings =
    [
        "DynamoKv:Storage:Folder", "DynamoKv:Simulation:DataFolder",
        "DynamoKv:Security:NodeCertificate", "DynamoKv:Security:NodeKey", "DynamoKv:Security:NodeAuthority",
    ];

    public static string Expand(string path) => Expand(
        path, Environment.GetFolderPath(Environment.SpecialFolder.UserProfile, Environment.SpecialFolderOption.DoNotVerify), ".");

    /// <summary>
    /// Returns the path unchanged if the working folder has an entry named "~". Earlier releases created such a
    /// folder, and a node that switched to the home folder would start without its data.
    /// </summary>
    public static string Expand(string path, string homeFolder, string workingFolder) =>
        path.Split(Path.DirectorySeparatorChar, Path.AltDirectorySeparatorChar)[0] == Tilde
        && homeFolder.Length > 0 && !Path.Exists(Path.Combine(workingFolder, Tilde))
            ? Path.Join(homeFolder, path[Tilde.Length..].TrimStart(Path.DirectorySeparatorChar, Path.AltDirectorySeparatorChar))
            : path;

    /// <summary>Expands the settings that hold paths, including the certificate files of the web server.</summary>
    public static void ExpandSettings(IConfigurationManager configuration)
    {
        var certificateFiles = configuration.GetSection("Kestrel").AsEnumerable().Select(setting => setting.Key)
            .Where(key => ConfigurationPath.GetSectionKey(key).ToUpperInvariant() is "PATH" or "KEYPATH");
        var expanded = new Dictionary<string, string?>();
        foreach (var key in PathSettings.Concat(certificateFiles))
        {
            if (configuration[key] is { } path && path.StartsWith(Tilde, StringComparison.Ordinal))
            {
                expanded[key] = Expand(path);
            }
        }

        configuration.AddInMemoryCollection(expanded);
    }
}
