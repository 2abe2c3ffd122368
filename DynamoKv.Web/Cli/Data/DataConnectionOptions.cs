using System.CommandLine;
using DynamoKv.Client;
using DynamoKv.Web.Cli.Admin;
using DynamoKv.Web.Hosting.Configuration;
using DynamoKv.Web.Sessions.Hosting;

namespace DynamoKv.Web.Cli.Data;

/// <summary>The options that select a cluster. They have the same defaults as those of the admin commands.</summary>
internal sealed class DataConnectionOptions
{
    private const int RetriesAfterTryingEveryNode = 2;

    private readonly Dictionary<string, string> _values;

    public DataConnectionOptions(ParseResult result) => _values = CreateOptions()
        .Where(option => result.GetValue<string>(option.Name) is not null)
        .ToDictionary(option => option.Name[2..], option => result.GetRequiredValue<string>(option.Name));

    /// <summary>The arguments with which another command connects in the same way.</summary>
    public IEnumerable<string> Arguments => _values.Select(option => $"--{option.Key}={option.Value}");

    public static Option[] CreateOptions() =>
    [
        .. AdminCommand.CreateCommonOptions().Where(option => option.Name is "--url" or "--token-file" or "--ca"),
        CliOptions.CreateString("--timeout", "value",
            "Time to wait for each attempt, in seconds. Connecting can take half of it. "
            + "Default: 30, and 5 to connect."),
    ];

    /// <exception cref="SettingException">An option is invalid, or a file cannot be read.</exception>
    public DynamoKvClient CreateClient(CommandContext context)
    {
        var connection = AdminConnectionOptions.Parse(_values);
        var options = new DynamoKvClientOptions
        {
            Token = AdminCommand.ReadToken(_values, context) is { Length: > 0 } token ? token : null,
            AttemptTimeout = connection.Timeout,
            ConnectTimeout = connection.AttemptConnectTimeout,
        };
        if (options.Token?.Any(character => character is < ' ' or > '~') == true)
        {
            throw new SettingException("The access token contains invalid characters.");
        }

        foreach (var url in AdminClient.ParseUrls(AdminCommand.ReadUrl(_values, context)))
        {
            options.Nodes.Add(new Uri(url));
        }

        options.TrustedRoots.AddRange(connection.TrustedRoots ?? []);
        options.Retry.MaxAttempts = options.Nodes.Count + RetriesAfterTryingEveryNode;
        try
        {
            return new DynamoKvClient(options);
        }
        catch (ArgumentException invalid)
        {
            throw new SettingException(invalid.Message, invalid);
        }
    }

    /// <summary>Creates a client for the requests that the library does not offer.</summary>
    public AdminClient CreateAdminClient(CommandContext context) => new(
        AdminCommand.ReadUrl(_values, context), AdminCommand.ReadToken(_values, context),
        AdminConnectionOptions.Parse(_values))
    {
        Notes = context.Error,
    };

    /// <summary>Describes an error. The library's message knows no command-line options, so this adds a hint.</summary>
    public string Describe(DynamoKvException error) => TerminalText.Escape(error.Message) + error.Error switch
    {
        DynamoKvError.Unauthenticated => " Provide the access token with --token-file <file> or the "
            + $"{AdminClient.TokenEnvironmentVariable} environment variable.",
        DynamoKvError.Tls => " To trust a private CA, use --ca <file>.",
        DynamoKvError.Unreachable when !_values.ContainsKey("url") =>
            $" Select a server with --url or {AdminClient.UrlEnvironmentVariable}. "
            + "For the simulator, use --url http://localhost:8080.",
        _ => "",
    };
}
