namespace DynamoKv.Web.Sessions.Hosting;

/// <summary>The server's version and the commit it was built from.</summary>
/// <param name="Commit">The commit hash, or null if the build was not made in a Git checkout.</param>
public sealed record BuildInfo(string Version, string? Commit)
{
    public const string Unknown = "unknown";

    public static BuildInfo Current { get; } = Parse(ReadEmbeddedVersion());

    public string CommitText => Commit ?? Unknown;

    /// <summary>
    /// Parses an informational version such as "0.1.0+commit". The commit is the last dot-separated part of the build
    /// metadata.
    /// </summary>
    public static BuildInfo Parse(string? informational)
    {
        if (string.IsNullOrEmpty(informational))
        {
            return new BuildInfo(Unknown, null);
        }

        var plus = informational.IndexOf('+', StringComparison.Ordinal);
        return plus < 0 ? new BuildInfo(informational, null)
            : new BuildInfo(informational[..plus], informational[(plus + 1)..].Split('.')[^1] is { Length: > 0 } commit ? commit : null);
    }

    private static string ReadEmbeddedVersion()
    {
        using var reader = new StreamReader(typeof(BuildInfo).Assembly.GetManifestResourceStream("version.txt")!);
        return reader.ReadToEnd().Trim();
    }
}
