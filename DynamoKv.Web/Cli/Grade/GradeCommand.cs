using System.CommandLine;
using DynamoKv.Engine.Assignments;
using DynamoKv.Engine.Challenges;
using DynamoKv.Engine.Grading;
using DynamoKv.Web.Cli.Admin;
using DynamoKv.Web.Sessions.Hosting;
using DynamoKv.Web.Sessions.Library;
using static DynamoKv.Engine.Texts.NumberText;
using static System.FormattableString;

namespace DynamoKv.Web.Cli.Grade;

/// <summary>The 'grade' command, which replays a folder of submissions and writes a grade sheet.</summary>
internal sealed class GradeCommand : OfflineCommand
{
    private const string DefaultFolder = "grades";
    private const int MaxPrintedReasonLength = 100;
    private const int MaxListedNames = 10;

    private static readonly TimeSpan DefaultTimeout = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan DefaultTimeoutPerItem = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan MaxTimeout = TimeSpan.FromHours(1);

    private static readonly Dictionary<string, RestrictedMove> MovesByKeyword =
        Enum.GetValues<RestrictedMove>().ToDictionary(ScenarioMoveRules.GetKeyword);

    private readonly Argument<string> _assignmentArgument =
        new("assignment") { Description = "Your assignment file or scenario file." };

    private readonly Argument<string> _submissionsArgument =
        new("folder") { Description = "Folder or ZIP archive with the submissions. Subfolders are included." };

    private readonly Option<string> _folderOption = CliOptions.Create(
        "--out",
        "folder",
        $"Folder for grades.csv and the replays. Default: {DefaultFolder}.",
        text => text.Length > 0 ? text : throw CliOptions.CreateInvalidValueError("--out", text, "a folder"));

    private readonly Option<string> _rosterOption = CliOptions.CreateString(
        "--roster", "file", "Gradebook exported from Canvas or Moodle. A copy with each student's highest score is saved as gradebook.csv.");

    private readonly Option<string> _columnOption = CliOptions.CreateString(
        "--column", "name", "Column of the roster to fill in. Default: the one named after the assignment, or a new one.");

    private readonly Option<decimal?> _outOfOption = CliOptions.Create<decimal?>(
        "--out-of",
        "points",
        "Maximum of the column, to which the points are scaled. Required for an existing column that states none.",
        text => decimal.TryParse(text, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var max)
            && max is > 0 and { Scale: <= 2 }
            ? max
            : throw CliOptions.CreateInvalidValueError("--out-of", text, "a positive number such as 100 or 12.5"));

    private readonly Option<RestrictedMove[]> _allowOption = CliOptions.Create(
        "--allow",
        "moves",
        $"Restricted moves to accept in scenarios, separated by commas: {string.Join(", ", MovesByKeyword.Keys)}.",
        ParseAllowed).WithCompletions(() => MovesByKeyword.Keys);

    private readonly Option<TimeSpan?> _timeoutOption = CliOptions.Create<TimeSpan?>(
        "--timeout",
        "duration",
        "Time limit for grading one submission. Default: 30s, plus 10s per item of an assignment file.",
        text => CliOptions.ParsePositiveDuration(text) is { } limit && limit <= MaxTimeout
            ? limit
            : throw CliOptions.CreateInvalidValueError("--timeout", text, "a duration such as 30s or 2m, up to 1h"));

    private readonly Option<int?> _parallelismOption = CliOptions.CreatePositiveInteger(
        "--parallel", MaxParallelism, "Number of submissions to grade in parallel. Default: the number of processors.");

    private readonly Option<bool> _jsonOption =
        CliOptions.CreateFlag("--json", "Print the grades as JSON instead of a table.");

    public GradeCommand()
        : base("grade", "Replay students' submissions against an assignment, and write grades.csv.")
    {
        Add(_assignmentArgument);
        Add(_submissionsArgument);
        AddOptions(
            _folderOption, _rosterOption, _columnOption, _outOfOption, _allowOption, _timeoutOption, _parallelismOption,
            _jsonOption);
    }

    public override string HelpNotes => """
        Only moves and answers come from a submission. The cluster, the limits and the goal come from your file.
        If your file is a scenario, each submission is a scenario whose faults, workload.script and by_hand are the
        moves. It is solved if your assertions have their expected results.

        Earlier results in the output folder are moved to a subfolder. After Ctrl+C, the finished rows are saved in
        grades-incomplete.csv.

        Exit codes:
          0   Every file has a row in grades.csv, whatever its grade.
          2   The input is invalid, the results could not be written, or grading was interrupted.
          4   A submission has work for items that the assignment lacks. Its cell in gradebook.csv is unchanged.
        """;

    /// <summary>Resolves the IDs in an assignment as the homework page does, without saved lessons.</summary>
    public static AssignmentSources BuiltInSources { get; } = new(
        id => ChallengeLibrary.BuiltIn.Find(id)?.Challenge,
        id => LessonLibrary.BuiltInOnly.Find(id)?.Lesson,
        BuiltInScenarios.Default.Resolve);

    protected override string FormatArgumentCountError(ParseResult result) =>
        $"The 'grade' command requires one assignment file and one folder of submissions. {HelpHint}";

    protected override async Task<int> ExecuteAsync(
        ParseResult result, CommandContext context, CancellationToken cancellationToken)
    {
        using var stop = new StopSignals(cancellationToken);
        try
        {
            return await GradeAsync(result, context, stop.Token);
        }
        catch (OperationCanceledException) when (stop.Token.IsCancellationRequested)
        {
            await context.Error.WriteLineAsync(
                "Grading was interrupted before the first submission.", CancellationToken.None);
            return ExitCodes.Inconclusive;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            throw InputFile.CreateError($"The 'grade' command failed: {error.Message}");
        }
    }

    private static RestrictedMove[] ParseAllowed(string text) =>
    [
        .. text.Split(',', StringSplitOptions.TrimEntries).Select(keyword =>
            MovesByKeyword.TryGetValue(keyword, out var move) ? move : throw CliOptions.CreateInvalidValueError(
                "--allow", keyword, $"one of: {string.Join(", ", MovesByKeyword.Keys)}")),
    ];

    private static SubmissionFolder ScanSubmissions(string path, string assignmentPath, string outputPath)
    {
        if (!Path.Exists(path))
        {
            throw InputFile.CreateError($"The folder '{path}' does not exist. {PastedCharacter.In(path)?.Advice}".TrimEnd());
        }

        if (RealPath.AreSame(path, outputPath)
            || new GradeFolder(outputPath).ResultPaths.Any(
                moved => RealPath.IsWithin(path, moved) || RealPath.IsWithin(assignmentPath, moved)))
        {
            throw InputFile.CreateError(
                $"Results in '{outputPath}' would mix with the input. Choose another folder with --out.");
        }

        try
        {
            var folder = File.Exists(path) ? SubmissionArchive.Read(path) : SubmissionFolder.Scan(path, assignmentPath, outputPath);
            return folder.Files.Count > 0
                ? folder
                : throw new GradingException("The folder contains no submissions.");
        }
        catch (GradingException error)
        {
            throw InputFile.CreateError($"{path}: {error.Message}");
        }
    }

    private static async Task<ISubmissionGrader> CreateGraderAsync(
        string path, RestrictedMove[] allowed, GradingTimeLimit timeLimit, CancellationToken cancellationToken)
    {
        if (!File.Exists(path))
        {
            throw !Directory.Exists(path) ? InputFile.CreateMissingError(path) : InputFile.CreateError(
                $"'{path}' is a folder. Specify the assignment file first, and then the folder of submissions.");
        }

        try
        {
            return await timeLimit.RunAsync(token => CreateGrader(path, allowed, token), cancellationToken);
        }
        catch (GradingException error)
        {
            throw InputFile.CreateError($"{path}: {error.Message}");
        }
    }

    private static ISubmissionGrader CreateGrader(
        string path, RestrictedMove[] allowed, CancellationToken cancellationToken)
    {
        var content = new SubmissionFile(path, RealPath.Resolve(path)).Read();
        if (AssignmentReader.IsAssignment(content))
        {
            var (assignment, errors) = AssignmentReader.Read(content, BuiltInSources);
            return allowed.Length > 0
                ? throw new GradingException("Option --allow applies only to a scenario. "
                    + "Use the assignment's 'allow' field, so that students see the same rules.")
                : new HomeworkGrader(assignment ?? throw InputFile.CreateError(errors.Select(error => $"{path}: {error}")));
        }

        if (SubmissionReader.IsSubmission(content))
        {
            throw new GradingException("The file is a student's submission. Specify your assignment file instead.");
        }

        return new ScenarioGrader(ScenarioSource.Parse(path, content).File, [.. allowed], cancellationToken);
    }

    private static void PrintTable(GradeSheet sheet, IEnumerable<string> notes, TextWriter output)
    {
        var table = new TextTable("FILE", "STUDENT", "SOLVED", "POINTS", "REASON");
        foreach (var row in sheet.Rows)
        {
            table.Add(
                TerminalText.Escape(row.File), TerminalText.Escape(row.Student), row.IsSolved ? "yes" : "no",
                GradeSheet.FormatPoints(row.Points),
                TerminalText.Escape(GradeText.Shorten(row.Reason, MaxPrintedReasonLength)));
        }

        table.Write(output);
        output.WriteLine();
        foreach (var note in notes)
        {
            output.WriteLine(TerminalText.Escape(note));
        }
    }

    // An honest answer to a Fix it challenge takes seconds to judge, and an assignment can have many of them.
    private GradingTimeLimit CreateTimeLimit(ParseResult result, int items) =>
        new(result.GetValue(_timeoutOption) ?? (DefaultTimeout + (items * DefaultTimeoutPerItem)), TimeProvider.System);

    private RosterFile? OpenRoster(ParseResult result, ISubmissionGrader grader, GradeFolder output) =>
        (result.GetValue(_rosterOption), result.GetValue(_columnOption), result.GetValue(_outOfOption)) switch
        {
            (null, null, null) => null,
            (null, var column, _) => throw InputFile.CreateError(
                $"Option {(column is null ? "--out-of" : "--column")} requires --roster. {HelpHint}"),
            var (path, _, _) when File.Exists(path)
                && output.ResultPaths.Any(moved => RealPath.IsWithin(path, moved)) =>
                throw InputFile.CreateError($"The results would replace '{path}'. Choose another folder with --out."),
            var (path, column, outOf) =>
                RosterFile.Open(path, column, outOf, grader, result.GetRequiredValue(_assignmentArgument)),
        };

    private async Task<int> GradeAsync(ParseResult result, CommandContext context, CancellationToken cancellationToken)
    {
        var path = result.GetRequiredValue(_assignmentArgument);
        var outputPath = result.GetValue(_folderOption) ?? DefaultFolder;
        var allowed = result.GetValue(_allowOption) ?? [];
        var grader = await CreateGraderAsync(path, allowed, CreateTimeLimit(result, items: 0), cancellationToken);
        var timeLimit = CreateTimeLimit(result, grader.ItemIds.Length);
        var (files, skipped) = ScanSubmissions(result.GetRequiredValue(_submissionsArgument), path, outputPath);
        var output = new GradeFolder(outputPath);
        var roster = OpenRoster(result, grader, output);
        if (output.Prepare() is { } previous)
        {
            await context.Error.WriteLineAsync(
                $"Moved the earlier results to {TerminalText.Escape(previous)}.", CancellationToken.None);
        }

        await context.Error.WriteLineAsync(
            $"Grading {FormatCount(files.Count, "file", "files")}...", CancellationToken.None);
        var parallelism = result.GetValue(_parallelismOption) ?? Math.Min(Environment.ProcessorCount, MaxParallelism);
        var rows = await new GradingBatch(grader, output, timeLimit).RunAsync(files, parallelism, cancellationToken);
        var sheet = new GradeSheet(grader, rows, BuildInfo.Current.Version);
        var isComplete = rows.Length == files.Count;
        var sheetPath = output.WriteSheet(sheet.ToCsv(), isComplete);
        if (!isComplete)
        {
            await context.Error.WriteLineAsync(
                TerminalText.Escape(Invariant(
                    $"Grading was interrupted after {rows.Length:N0} of {files.Count:N0} files. See {sheetPath}.")),
                CancellationToken.None);
            return ExitCodes.Inconclusive;
        }

        var more = skipped.Count > MaxListedNames ? $" and {skipped.Count - MaxListedNames} more" : "";
        var notes = skipped.Count == 0 ? sheet.Notes : sheet.Notes.Insert(
            0, $"Skipped because they are not submissions: {string.Join(", ", skipped.Take(MaxListedNames))}{more}.");
        notes = notes.AddRange(roster?.Write(sheet, output) ?? []);
        var exitCode = rows.All(row => row.UnknownItems.IsEmpty) ? ExitCodes.Success : ExitCodes.Incomplete;
        if (result.GetValue(_jsonOption))
        {
            await context.Output.WriteAsync(sheet.ToJson(notes), CancellationToken.None);
            return exitCode;
        }

        var summary = Invariant($"Solved: {rows.Count(row => row.IsSolved):N0} of {rows.Length:N0}. ")
            + $"The full reasons and the paths of the replays are in {sheetPath}.";
        PrintTable(sheet, [summary, .. notes], context.Output);
        return exitCode;
    }
}
