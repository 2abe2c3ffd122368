using DynamoKv.Engine.Storage.Files;
using DynamoKv.Web.Hosting.Configuration;

namespace DynamoKv.Web.Hosting.Security;

/// <summary>
/// Remembers that a node's folder has been served with access tokens, so that a lost setting does not open its data.
/// The marker is a file beside the database, which earlier releases ignore. It is empty, so it needs no data block on
/// a full disk.
/// </summary>
internal sealed class TokenUseMarker(ServerOptions options, ILoggerFactory logs)
{
    public const string FileName = "requires-access-tokens";

    /// <exception cref="SettingException">The node would serve a marked folder without authentication.</exception>
    public static void RequireTokensIfMarked(ServerOptions options)
    {
        if (options.IsLocalOnlyNode && File.Exists(GetPath(options)))
        {
            throw new SettingException(
                $"The data in {Path.GetFullPath(options.DataFolder!)} has been served with access tokens, but the node "
                + $"now has none, so it would allow every request. Check {SecretFiles.FolderVariable}. "
                + NodeSecurityValidator.TokensAdvice);
        }
    }

    /// <summary>Marks the folder if the node has tokens. A failure is only logged, as the node is still safe.</summary>
    public void Record()
    {
        if (options.Tokens.IsAuthenticationDisabled || GetPath(options) is not { } path || File.Exists(path))
        {
            return;
        }

        try
        {
            AtomicFile.Write(path, "");
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            SecurityLogMessages.TokenProblem(
                logs.CreateLogger(SecurityLogMessages.Category),
                $"Cannot create {path}: {error.Message} Until the file exists, the node can start without tokens.");
        }
    }

    private static string? GetPath(ServerOptions options) =>
        options.Node?.NodeFolder is { } folder ? Path.Combine(folder, FileName) : null;
}
