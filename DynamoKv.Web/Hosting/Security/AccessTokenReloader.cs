using DynamoKv.Web.Sessions.Access;

namespace DynamoKv.Web.Hosting.Security;

/// <summary>Applies changes to the token files, logs each reload, and logs each problem once. Thread-safe.</summary>
internal sealed class AccessTokenReloader(AccessTokens tokens, IConfiguration configuration, ILoggerFactory logs)
{
    private const string NoTokensWarning =
        "No access token is valid, so this server refuses every token. Add a token before the next restart, because a "
        + "server without tokens either refuses to start or allows every request.";

    private const string RestartWarning =
        "The secrets folder has an access token, but this server started without tokens and still allows every "
        + "request. Restart the server to require tokens.";

    private readonly Lock _gate = new();
    private readonly ILogger _log = logs.CreateLogger(SecurityLogMessages.Category);
    private readonly AccessTokenFiles? _files = AccessTokenFiles.Find((IConfigurationRoot)configuration);
    private IReadOnlySet<(string, string?)>? _appliedFiles;
    private volatile string[] _warnings = [];

    /// <summary>The problems of the latest reload. Revoking the last token is not a failure to reload.</summary>
    public IEnumerable<string> Problems => _warnings.Except([NoTokensWarning]);

    public void Reload()
    {
        if (_files is null)
        {
            return;
        }

        lock (_gate)
        {
            string[] warnings = [.. ReadAndApply(_files)];
            foreach (var warning in warnings.Except(_warnings))
            {
                SecurityLogMessages.TokenProblem(_log, warning);
            }

            _warnings = warnings;
        }
    }

    private static string Describe(IEnumerable<AccessToken> list) =>
        string.Join(", ", list.Select(token => $"'{token.Name}' ({token.Scopes.ToScopeString()})").DefaultIfEmpty("none"));

    /// <summary>Returns the current warnings.</summary>
    private IEnumerable<string> ReadAndApply(AccessTokenFiles files)
    {
        TokenReading reading;
        try
        {
            reading = files.Read();
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return [$"Cannot list the folder {files.Folder.Path}: {error.Message} The current access tokens stay valid."];
        }

        if (tokens.IsAuthenticationDisabled)
        {
            return reading.Tokens is [] ? reading.Warnings : reading.Warnings.Append(RestartWarning);
        }

        if (!reading.Files.SetEquals(_appliedFiles ?? files.InitialFiles))
        {
            _appliedFiles = reading.Files;
            var (revoked, valid) = (Describe(tokens.Replace(reading.Tokens)), Describe(tokens.Current));
            SecurityLogMessages.TokensReloaded(_log, revoked, valid);
        }

        return reading.Tokens is [] ? reading.Warnings.Append(NoTokensWarning) : reading.Warnings;
    }
}
