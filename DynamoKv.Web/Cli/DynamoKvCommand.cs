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
using DynamoKv.Web.Cli.Help;
using DynamoKv.Web.Cli.Hunt;
using DynamoKv.Web.Cli.Merge;
using DynamoKv.Web.Cli.Programs;
using DynamoKv.Web.Cli.Provisioning;
using DynamoKv.Web.Cli.Run;
using DynamoKv.Web.Cli.Scenarios;
using DynamoKv.Web.Cli.Validate;
using DynamoKv.Web.Hosting;
using DynamoKv.Web.Sessions.Hosting;

namespace DynamoKv.Web.Cli;

/// <summary>The root of the command tree. Without a subcommand, it starts the simulator.</summary>
internal sealed class DynamoKvCommand : RootCommand
{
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
        Add(new HelpOption("--help", "-h", "-?") { Description = "Show help.", Action = new PrintAction(HelpPrinter.Print) });
        Add(new VersionOption { Description = "Show the version.", Action = new PrintAction(PrintVersion) });

        foreach (var command in Sections.SelectMany(section => section.Commands))
        {
            Add(command);
        }

        SetAction((result, _) => DynamoKvServer.ServeAsync([.. CommandContext.FromParseResult(result).Arguments]));
    }

    /// <summary>Every command, in the order of the help.</summary>
    public IReadOnlyList<HelpSection> Sections { get; } =
    [
        new("Data", [new PutCommand(), new GetCommand(), new DeleteCommand(), new KeysCommand()]),
        new("Clusters",
        [
            new StartClusterCommand(), new StartNodeCommand(), new AdminCommandGroup(),
            AdminCommandGroup.CreateHealthCommand(), AdminCommandGroup.CreateBackupCommand(),
            AdminCommandGroup.CreateRestoreCommand(), CompactCommand.Create(), new SecretsCommand(),
        ]),
        new("Experiments",
        [
            new ScenariosCommand(), new RunCommand(), new ExperimentCommand(), new HuntCommand(), new TestCommand(),
            new CheckCommand(), new CompareCommand(), new MergeCommand(), new BenchCommand(),
        ]),
        new("Teaching", [new ExercisesCommand(), new ValidateCommand(), new GradeCommand()]),
        new("Other", [CreateHelpCommand(), CreateVersionCommand()]),
    ];

    public static string VersionAndCommit => $"{Version}\ncommit {BuildInfo.Current.CommitText}";

    /// <summary>The output of --version, such as "DynamoKv 1.2.3".</summary>
    public static string Version => $"DynamoKv {BuildInfo.Current.Version}";

    // CommandLine rewrites 'help <command>' as '<command> --help', so this command needs no action.
    private static Command CreateHelpCommand() => new("help", "Show the help of a command.")
    {
        new Argument<string[]>("command") { Description = "A command, such as 'put' or 'admin status'." },
    };

    private static Command CreateVersionCommand() => new("version", "Show the version and commit.")
    {
        Action = new PrintAction(result => result.InvocationConfiguration.Output.WriteLine(VersionAndCommit)),
    };

    private static void PrintVersion(ParseResult result) => result.InvocationConfiguration.Output.WriteLine(Version);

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
