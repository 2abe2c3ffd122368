using System.CommandLine;
using System.CommandLine.Help;
using System.CommandLine.Invocation;
using DynamoKv.Web.Cli.Admin;
using DynamoKv.Web.Cli.Bench;
using DynamoKv.Web.Cli.Check;
using DynamoKv.Web.Cli.Cluster;
using DynamoKv.Web.Cli.Compare;
using DynamoKv.Web.Cli.Data;
using DynamoKv.Web.Cli.Exercises;
using DynamoKv.Web.Cli.Experiment;
using DynamoKv.Web.Cli.Grade;
using DynamoKv.Web.Cli.Hunt;
using DynamoKv.Web.Cli.Merge;
using DynamoKv.Web.Cli.Provisioning;
using DynamoKv.Web.Cli.Run;
using DynamoKv.Web.Cli.Validate;
using DynamoKv.Web.Hosting;
using DynamoKv.Web.Sessions.Hosting;

namespace DynamoKv.Web.Cli;

/// <summary>The root of the command tree. Without a subcommand, it starts the simulator.</summary>
internal sealed class DynamoKvCommand : RootCommand
{
    private const int HelpWidth = 110;

    private const string HelpNotes = """
        Without a command, dynamokv starts the simulator. The options above apply to it.

        Any setting can be specified on the command line (--DynamoKv:Quorum:N=2), as an environment variable
        (DynamoKv__Quorum__N=2), or in appsettings.json.

        For help on a command, add --help: for example, 'dynamokv node --help' or 'dynamokv cluster --help'.
        """;

    public DynamoKvCommand()
        : base("DynamoKv: a Dynamo-style key-value store with a built-in simulator.")
    {
        HelpName = "dynamokv";
        Options.Clear(); // Removes the default help aliases /h and /?, which are valid keys and paths.
        Add(CliOptions.CreateString("--port", "port", "HTTP port to listen on, on localhost only. Default: 8080."));
        Add(CliOptions.CreateString("--data", "folder",
            "Data folder. Default: a folder in the user's local application data folder."));
        Add(CliOptions.CreateString("--nodes", "count", "Number of simulated nodes, from 1 to 100. Default: 5."));
        Add(CliOptions.CreateString("--class", "address",
            "Serve a class at this computer's address, such as 192.168.1.20. Prints the link and the teacher password."));
        Add(new HelpOption("--help", "-h", "-?") { Description = "Show help.", Action = new PrintAction(PrintHelp) });
        Add(new VersionOption { Description = "Show the version.", Action = new PrintAction(PrintVersion) });

        Add(new StartNodeCommand());
        Add(new StartClusterCommand());
        Add(new PutCommand());
        Add(new GetCommand());
        Add(new DeleteCommand());
        Add(new KeysCommand());
        Add(new RunCommand());
        Add(new CompareCommand());
        Add(new HuntCommand());
        Add(new CheckCommand());
        Add(new MergeCommand());
        Add(new BenchCommand());
        Add(new ExperimentCommand());
        Add(new ExercisesCommand());
        Add(new ValidateCommand());
        Add(new GradeCommand());
        Add(new SecretsCommand());
        Add(new AdminCommandGroup());
        Add(AdminCommandGroup.CreateBackupCommand());
        Add(AdminCommandGroup.CreateRestoreCommand());
        Add(CompactCommand.Create());
        Add(AdminCommandGroup.CreateHealthCommand());
        Add(new Command("help", "Show this help.")
        {
            Action = new PrintAction(result => Parse("--help").Invoke(result.InvocationConfiguration)),
        });
        Add(new Command("version", "Show the version and commit.")
        {
            Action = new PrintAction(result => result.InvocationConfiguration.Output.WriteLine(VersionAndCommit)),
        });
        SetAction((result, _) => DynamoKvServer.ServeAsync([.. CommandContext.FromParseResult(result).Arguments]));
    }

    public static string VersionAndCommit => $"{Version}\ncommit {BuildInfo.Current.CommitText}";

    /// <summary>The output of --version, such as "DynamoKv 0.1.0".</summary>
    public static string Version => $"DynamoKv {BuildInfo.Current.Version}";

    private static void PrintVersion(ParseResult result) => result.InvocationConfiguration.Output.WriteLine(Version);

    private static void PrintHelp(ParseResult result)
    {
        new HelpAction { MaxWidth = HelpWidth }.Invoke(result);
        result.InvocationConfiguration.Output.WriteLine(result.CommandResult.Command switch
        {
            CliCommand command => command.HelpNotes,
            AdminCommandGroup => AdminCommandGroup.HelpNotes,
            _ => HelpNotes,
        });
    }

    /// <summary>Prints text instead of running the command, even if required arguments are missing.</summary>
    private sealed class PrintAction(Action<ParseResult> print) : SynchronousCommandLineAction
    {
        public override bool ClearsParseErrors => true;

        public override int Invoke(ParseResult parseResult)
        {
            print(parseResult);
            return ExitCodes.Success;
        }
    }
}
