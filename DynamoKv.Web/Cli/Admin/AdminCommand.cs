using System.CommandLine;
using System.CommandLine.Parsing;
using DynamoKv.Engine.Storage.Backup;
using DynamoKv.Web.Cli.Admin.Backups;
using DynamoKv.Web.Hosting.Configuration;
using DynamoKv.Web.Sessions.Hosting;

namespace DynamoKv.Web.Cli.Admin;

/// <summary>A command that calls a server's API. It opens the connection and maps failures to exit codes.</summary>
internal sealed class AdminCommand : CliCommand
{
    public const string ExitCodeNotes = """
        Exit codes:
          0   The command succeeded.
          1   The command failed or was rejected. The reason is printed to standard error.
          2   An option or argument is invalid.
          3   The server is unreachable.
        """;

    private readonly Func<AdminCommandContext, Task<int>> _handler;

    /// <summary>The given options add to or replace those from <see cref="CreateCommonOptions"/>.</summary>
    public AdminCommand(string name, string description, Func<AdminCommandContext, Task<int>> handler, params Option[] options)
        : base(name, description)
    {
        _handler = handler;
        var common = CreateCommonOptions().Where(option => name != "compact" || option.Name == "--json");
        AddOptions([.. options.UnionBy(common, option => option.Name)]);
    }

    public override string HelpNotes => ExitCodeNotes + Name switch
    {
        "restore" => RestoreCommand.ExitCodeNote,
        "wait" => AdminWaitCommand.ExitCodeNote,
        _ => "",
    };

    /// <summary>The positional argument syntax shown in error messages, or null to list the argument names.</summary>
    public string? ArgumentSyntax { get; init; }

    protected override string FullName => Name is "backup" or "restore" or "compact" or "health" ? Name : $"admin {Name}";

    public static Option[] CreateCommonOptions() =>
    [
        CliOptions.CreateString("--url", "value",
            "URL of a server, or several URLs separated by commas. "
            + $"Default: the {AdminClient.UrlEnvironmentVariable} environment variable, or {AdminClient.DefaultUrl}."),
        CliOptions.CreateString("--token-file", "file",
            "File that contains the access token. "
            + $"Default: read the access token from the {AdminClient.TokenEnvironmentVariable} environment variable."),
        CliOptions.CreateString("--ca", "file",
            "PEM file with the CA certificates to trust for HTTPS. Default: the system trust store."),
        CliOptions.CreateString("--timeout", "value",
            "Time to wait for a connection and a response, in seconds. Default: 30, and 5 to connect."),
        CliOptions.CreateFlag("--json", "Print JSON instead of a table."),
    ];

    protected override async Task<int> RunAsync(
        ParseResult result, CommandContext context, CancellationToken cancellationToken)
    {
        string[] arguments = [.. result.CommandResult.Tokens.Select(token => token.Value)];
        var options = result.CommandResult.Children.OfType<OptionResult>().Where(given => !given.Implicit).ToDictionary(
            given => given.Option.Name[2..],
            given => given.Option is ListOption list ? given.GetValue(list)!
                : given.Tokens is [.., var last] ? last.Value
                : "true");
        var url = Options.Any(option => option.Name == "--url") ? ReadUrl(options, context) : null;
        using var client = new AdminClient(url, ReadToken(options, context), AdminConnectionOptions.Parse(options))
        {
            Notes = context.Error,
        };
        try
        {
            return await _handler(new AdminCommandContext(client, arguments, options, context.Output, context.Error)
            {
                Streams = context.Streams,
                SelectedUrl = url,
                CommandText = FormatCommand(result),
                DefaultDataFolder = context.GetEnvironmentVariable("DynamoKv__Storage__Folder") is [_, ..] folder
                    ? HomePath.Expand(folder)
                    : NodeSettings.GetDefaultDataFolder(),
            });
        }
        catch (Exception failure) when (failure is ServerUnreachableException or RequestRejectedException
            or RestoreRefusedException or BackupRefusedException or StoreRefusedException or StoreFailedException
            or StoreFullException or IOException or UnauthorizedAccessException)
        {
            await context.Error.WriteLineAsync(failure.Message, CancellationToken.None);
            return failure is ServerUnreachableException ? ExitCodes.ServerUnreachable : ExitCodes.Failure;
        }
    }

    protected override string FormatArgumentCountError(ParseResult result)
    {
        var syntax = ArgumentSyntax ?? string.Join(' ', Arguments.Select(argument => $"<{argument.Name}>"));
        return $"Wrong number of arguments. Expected '{$"{FullName} {syntax}".TrimEnd()}'. {HelpHint}";
    }

    private string FormatCommand(ParseResult result) => $"dynamokv {FullName} " + string.Join(
        ' ', result.CommandResult.Children.OfType<OptionResult>().Where(given => !given.Implicit).Select(given =>
            given.Option.Name + (given.Tokens is [.., var last] ? $"={ShellQuoting.Quote(last.Value)}" : "")));

    // A key can start with a single dash.
    protected override bool IsPositional(string argument) => !argument.StartsWith("--", StringComparison.Ordinal);

    // An admin flag is enabled whenever it is present, so a value that asks for the opposite is an error.
    protected override string NormalizeFlag(Option flag, string value) =>
        value.ToUpperInvariant() is "" or "FALSE" or "0" or "NO" or "OFF"
        || (Name is "backup" or "restore" && value.ToUpperInvariant() is not ("TRUE" or "YES" or "ON" or "1"))
            ? throw new SettingException($"The option {flag.Name} does not take a value. To turn it off, omit it.")
            : flag.Name;

    // The value is omitted because it may be a secret, as in --token=abc.
    protected override SettingException CreateUnknownArgumentError(string argument, string name) =>
        new($"Unknown option '{name}'. {SuggestCorrection(name)}");

    /// <summary>Returns the value of --url, or else that of the environment variable, or else null.</summary>
    /// <exception cref="SettingException">The environment variable is needed, and is invalid.</exception>
    public static string? ReadUrl(Dictionary<string, string> options, CommandContext context) =>
        options.GetValueOrDefault("url")
        ?? (context.GetEnvironmentVariable(AdminClient.UrlEnvironmentVariable) is [_, ..] urls
            ? string.Join(',', AdminClient.ParseUrls(urls, AdminClient.UrlEnvironmentVariable))
            : null);

    // The token cannot be passed as an argument, because other users of the machine can read a process's arguments.
    public static string? ReadToken(Dictionary<string, string> options, CommandContext context)
    {
        try
        {
            return options.TryGetValue("token-file", out var file)
                ? SettingsFileReader.Read(file).Trim()
                : context.GetEnvironmentVariable(AdminClient.TokenEnvironmentVariable);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw new SettingException($"Cannot read the access token file (--token-file): {failure.Message}");
        }
    }
}
