using System.CommandLine;
using System.Security.Cryptography;
using DynamoKv.Web.Hosting.Configuration;

namespace DynamoKv.Web.Cli.Provisioning;

/// <summary>The 'secrets' command, which creates the secrets of a new cluster or upgrades an older set.</summary>
internal sealed class SecretsCommand : OfflineCommand
{
    private readonly Argument<string> _folderArgument = new("folder")
    {
        Description = "A new or empty folder for the secrets.",
    };

    public SecretsCommand()
        : base("secrets", "Create a cluster secret, an access token and a node-to-node TLS certificate.") =>
        Add(_folderArgument);

    public override string HelpNotes => $"""
        Run this command once per cluster. Copy the folder to every node, and set {SecretFiles.FolderVariable} to its path.

        Each file is named after a setting, except {SecretsFolder.TokenFile}, which holds the access token for clients.
        Nodes skip that file and read only the SHA-256 hash of the token.

        Existing secrets are never replaced. If they come from an earlier version, the command renames their files
        or adds the missing certificate.

        Exit codes:
          0   The secrets were created or upgraded.
          1   The folder is not empty or cannot be written, or the certificate cannot be created.
          2   An argument is invalid.
        """;

    protected override string FormatArgumentCountError(ParseResult result) =>
        $"The 'secrets' command requires exactly one folder. {HelpHint}";

    protected override async Task<int> ExecuteAsync(
        ParseResult result, CommandContext context, CancellationToken cancellationToken)
    {
        var path = result.GetRequiredValue(_folderArgument);
        if (string.IsNullOrWhiteSpace(path))
        {
            throw new SettingException(FormatArgumentCountError(result));
        }

        var (code, message) = CreateOrUpgrade(Path.GetFullPath(path), ECDsa.Create);
        await (code == ExitCodes.Success ? context.Output : context.Error).WriteLineAsync(
            message, CancellationToken.None);
        return code;
    }

    internal static (int Code, string Message) CreateOrUpgrade(string path, Func<ECCurve, ECDsa> createKey)
    {
        var folder = new SecretsFolder(path, createKey);
        try
        {
            if (folder.HasOldFileNames)
            {
                folder.RenameOldFiles();
                return (ExitCodes.Success, $"Renamed the secret files in {path} to match their setting names.");
            }

            if (folder.HasClusterSecret && !folder.HasCertificate)
            {
                folder.AddCertificate();
                return (ExitCodes.Success,
                    $"Added a node-to-node TLS certificate to {path}. Stop all nodes before you start any of them "
                    + "again, because nodes that use TLS cannot communicate with nodes that do not.");
            }

            if (FindObstacle(folder, path) is { } obstacle)
            {
                return (ExitCodes.Failure, obstacle);
            }

            folder.Create();
            return (ExitCodes.Success,
                $"The access token is in {Path.Combine(path, SecretsFolder.TokenFile)}. Send it in an "
                + "'Authorization: Bearer <token>' header, or pass the file to 'dynamokv admin' with --token-file.");
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return (ExitCodes.Failure,
                $"Cannot write the secrets to {path}. Specify a writable folder that you own. ({error.Message})");
        }
        catch (CryptographicException error)
        {
            return (ExitCodes.Failure,
                "Cannot create the node-to-node TLS certificate, because this system's cryptography library failed: "
                + $"{error.Message.TrimEnd('.')}. Run the command on another machine, and copy the folder from there.");
        }
    }

    private static string? FindObstacle(SecretsFolder folder, string path) =>
        folder.HasClusterSecret ? $"{path} already contains secrets. Nothing was changed."
        : File.Exists(path) ? $"{path} is a file. Specify a folder instead."
        : !folder.IsEmpty ? $"{path} is not empty. Empty it or specify another folder."
        : null;
}
