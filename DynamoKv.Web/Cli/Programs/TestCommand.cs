using System.CommandLine;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Testing;
using DynamoKv.Engine.Testing.Hosted;
using DynamoKv.Engine.Testing.Search;
using DynamoKv.Web.Cli.Hunt;
using DynamoKv.Web.Hosting.Configuration;

namespace DynamoKv.Web.Cli.Programs;

/// <summary>The 'test' command, which searches for faults that make a program fail.</summary>
internal sealed class TestCommand : CliCommand
{
    private const int DefaultRuns = 200;
    private const int MaxRuns = 1_000_000_000;
    private const string DefaultFolder = "test-results";

    private static readonly TimeSpan DefaultTimeout = TimeSpan.FromSeconds(60);
    private static readonly TimeSpan MaxTimeout = TimeSpan.FromDays(1);

    private readonly Argument<string[]> _programArgument = new("program")
    {
        Description = "The program and its arguments, after the options and '--'.",
        Arity = ArgumentArity.OneOrMore,
    };

    private readonly Option<int?> _runsOption =
        CliOptions.CreatePositiveInteger("--runs", MaxRuns, $"Maximum number of runs. Default: {DefaultRuns}.");

    private readonly Option<ulong?> _seedOption =
        CliOptions.CreateSeed("Seed of the search. The default is fixed, so the same runs are made every time.");

    private readonly Option<string> _scenarioOption = CliOptions.CreateString(
        "--scenario",
        "file",
        "The cluster, network and hunt sections of a scenario, as a file or as YAML text. "
        + "Default: five nodes with the production profile.");

    private readonly Option<bool> _noFaultsOption = CliOptions.CreateFlag(
        "--no-faults", "Try only the orders of named users' requests, and stop when all have been tried.");

    private readonly Option<WorldCase> _replayOption = CliOptions.Create(
        "--replay", "case", "Run the program once, with the faults of a reported failure.", ParseCase);

    private readonly Option<TimeSpan?> _timeoutOption = CliOptions.Create<TimeSpan?>(
        "--timeout", "duration", "Real time after which a run fails. Default: 60s.", text => ParseTimeout(text));

    private readonly Option<string> _folderOption = CliOptions.Create(
        "--out",
        "folder",
        $"Folder for the replay page of a failure. Default: {DefaultFolder}.",
        text => text.Length > 0 && !File.Exists(text)
            ? text
            : throw CliOptions.CreateInvalidValueError("--out", text, "a folder"));

    public TestCommand()
        : base("test", "Run a program against test clusters with random faults, and shrink its failure.")
    {
        Add(_programArgument);
        AddOptions(
            _runsOption, _seedOption, _scenarioOption, _noFaultsOption, _replayOption, _timeoutOption, _folderOption);
    }

    public override string HelpNotes => """
        Each run starts the program with DYNAMOKV_URL set to a new test cluster. The first run has no faults.
        An exit code other than 0 is a failure. The program gets no input, and its child processes end with the run.
        In a suite, send the action begin_test before each test, which gives the test an empty cluster and its own
        faults. While one test is shrunk or replayed, DYNAMOKV_TEST has its name, so the others can be skipped.
        Name concurrent users with DYNAMOKV_URL/as/{name}, and the runs also try the orders of their requests.
        Press Ctrl+C to stop and keep the best result so far.

        Example:
          dynamokv test --runs 500 -- python3 check_cart.py

        Exit codes:
          0   No failure was found. A failure may still exist.
          1   A failure was found.
          2   The input is invalid, the search was stopped, or the faults did not reach every test, for example
              because the test runner reused a cached result. With --no-faults, no test had more than one order.
        """;

    public override bool EndsOptions(string argument) => argument == "--";

    public override ParsedCommandLine Validate(ParseResult result, string[] arguments)
    {
        var parsed = base.Validate(result, arguments);
        Option[] searchOptions = [_runsOption, _seedOption, _scenarioOption, _noFaultsOption];
        return result.GetResult(_replayOption) is not null
            && searchOptions.FirstOrDefault(option => result.GetResult(option) is { Implicit: false }) is { } unused
                ? throw new SettingException(
                    $"Option {unused.Name} has no effect with --replay, which repeats one run with its own cluster, "
                    + $"seed and faults. Remove {unused.Name}.")
                : parsed;
    }

    // Without the separator, this command could take an option such as --seed that is meant for the program.
    protected override bool IsPositional(string argument) => false;

    protected override SettingException CreateUnknownArgumentError(string argument, string name) =>
        argument.StartsWith('-') ? base.CreateUnknownArgumentError(argument, name) : new(DescribeUsage());

    protected override string FormatArgumentCountError(ParseResult result) => DescribeUsage();

    protected override async Task<int> RunAsync(
        ParseResult result, CommandContext context, CancellationToken cancellationToken)
    {
        var file = ReadScenario(result.GetValue(_scenarioOption));
        file = file with { Seed = result.GetValue(_seedOption) ?? file.Seed };
        var timeout = result.GetValue(_timeoutOption) ?? DefaultTimeout;
        var commandLine = result.GetRequiredValue(_programArgument);
        var program = new ProgramLauncher(commandLine, timeout);

        using var stop = new StopSignals(cancellationToken);
        await using var host = await TestClusterHost.StartAsync(program.RunAsync, timeout);
        var isTerminal = TerminalSafeWriter.IsErrorTerminal(context.Error);
        var progress = new HuntProgressPrinter(context.Error, isTerminal, context.Time);
        var hunt = new ProgramHunt(host.Execute, progress.Report, context.Time, stop.Token);
        var (replay, runs) = (result.GetValue(_replayOption), result.GetValue(_runsOption) ?? DefaultRuns);
        var hasFaults = !result.GetValue(_noFaultsOption);

        // The search blocks while the program runs, and the server needs the thread pool to answer it.
        var verdict = await Task.Factory.StartNew(
            () => replay is null ? hunt.Search(file, runs, hasFaults) : hunt.Replay(replay),
            CancellationToken.None,
            TaskCreationOptions.LongRunning,
            TaskScheduler.Default);
        progress.ClearLine();
        var folder = result.GetValue(_folderOption) ?? DefaultFolder;
        return new ProgramReport(commandLine, folder, context.Output, context.Error).Print(verdict);
    }

    private static ScenarioFile ReadScenario(string? value)
    {
        var isText = value is null || (!Path.Exists(value) && LooksLikeYaml(value));
        var source = isText ? "Invalid --scenario" : value;
        try
        {
            var text = isText ? value : Encoding.UTF8.GetString(InputFile.Read(value!)).TrimStart('\uFEFF');
            var file = TestClusterScenario.Parse(text);
            return TestSettings.FindFaultObstacle(file) is { } obstacle ? throw new FormatException(obstacle) : file;
        }
        catch (FormatException error)
        {
            throw InputFile.CreateError(error.Message.Split('\n').Select(line => $"{source}: {line}"));
        }
    }

    private static bool LooksLikeYaml(string text) =>
        text.Contains(": ", StringComparison.Ordinal) || text.Contains('\n') || text.Contains('{');

    private static WorldCase ParseCase(string text)
    {
        try
        {
            var parsed = WorldCaseText.Parse(text);
            return parsed.IsFromProgram
                ? parsed
                : throw new FormatException("The case comes from a C# test. Pass it to Simulate.ReplayAsync.");
        }
        catch (FormatException error)
        {
            throw new SettingException($"Invalid value for --replay. {error.Message}");
        }
    }

    private static TimeSpan ParseTimeout(string text) =>
        CliOptions.ParsePositiveDuration(text) is { } timeout && timeout <= MaxTimeout
            ? timeout
            : throw CliOptions.CreateInvalidValueError(
                "--timeout", text, "a positive duration such as 90, 30s or 10m, up to 1d");

    private string DescribeUsage() =>
        $"Specify the program after '--', as in 'dynamokv test -- python3 check_cart.py'. {HelpHint}";
}
