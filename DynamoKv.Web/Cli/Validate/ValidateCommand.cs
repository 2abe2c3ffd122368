using System.CommandLine;
using DynamoKv.Engine.Assignments;
using DynamoKv.Engine.Challenges;
using DynamoKv.Engine.Lessons;
using DynamoKv.Engine.Lessons.Authoring;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Text;
using DynamoKv.Web.Cli.Grade;
using DynamoKv.Web.Hosting.Configuration;
using DynamoKv.Web.Sessions.Hosting;
using DynamoKv.Web.Sessions.Library;

namespace DynamoKv.Web.Cli.Validate;

/// <summary>The 'validate' command, which parses lessons, challenges and assignments, and plays their solutions.</summary>
internal sealed class ValidateCommand : OfflineCommand
{
    // The first match decides. A file that lacks its version is recognized by the other fields of its kind.
    private static readonly (FileKind Kind, string[] Fields)[] Signatures =
    [
        (FileKind.Assignment, [AssignmentGrammar.VersionField]),
        (FileKind.Lesson, ["dynamokv_lesson"]),
        (FileKind.Challenge, ["dynamokv_challenge"]),
        (FileKind.Scenario, ["dynamokv"]),
        (FileKind.Assignment, ["items"]),
        (FileKind.Lesson, ["steps"]),
        (FileKind.Challenge, ["scenario", "break_it", "fix_it"]),
        (FileKind.Scenario, ["name", "until", "cluster", "workload", "faults", "assert"]),
    ];

    private readonly Argument<string> _pathArgument = new("path")
    {
        Description = "A lesson, challenge or assignment file, or a folder of such files.",
    };

    public ValidateCommand()
        : base("validate", "Check lesson, challenge and assignment files, and play their solutions.") =>
        Add(_pathArgument);

    public override string HelpNotes => """
        A lesson takes the same test as in the editor. Warnings and advice do not change the exit code.
        Each challenge must start unsolved, and its solution must work in the original and in a sample of variants.
        In an assignment, the inline challenges and lessons are played.

        Exit codes:
          0   Every file is valid.
          1   A file has a problem.
          2   An argument is invalid, or a file cannot be read.
        """;

    protected override string FormatArgumentCountError(ParseResult result) =>
        $"The 'validate' command requires exactly one file or folder. {HelpHint}";

    protected override async Task<int> ExecuteAsync(
        ParseResult result, CommandContext context, CancellationToken cancellationToken)
    {
        var path = ScenarioSource.Resolve(result.GetRequiredValue(_pathArgument));
        if (!Path.Exists(path) || ScenarioSource.ListFiles(path) is not [_, ..] files)
        {
            throw new SettingException(
                $"No lesson, challenge file or assignment was found at '{path}'. Specify a YAML file or its folder.");
        }

        var exitCode = ExitCodes.Success;
        foreach (var file in files)
        {
            var content = InputFile.Read(file, YamlText.MaxLength);
            var (problems, success, notes) = FindKind(content) switch
            {
                FileKind.Assignment => await CheckAssignmentAsync(content, cancellationToken),
                FileKind.Lesson => CheckLesson(content, cancellationToken),
                FileKind.Scenario => new Findings(FindScenarioProblems(content), "", []),
                _ => await CheckChallengeAsync(content, cancellationToken),
            };
            foreach (var line in problems.DefaultIfEmpty(success).Concat(notes))
            {
                await context.Output.WriteLineAsync(TerminalText.Escape($"{file}: {line}"), CancellationToken.None);
            }

            exitCode = problems.IsEmpty ? exitCode : ExitCodes.Failure;
        }

        return exitCode;
    }

    private static FileKind FindKind(byte[] content) => Signatures
        .Where(signature => signature.Fields.Any(name => HomeworkText.Declares(content, name)))
        .Select(signature => signature.Kind).FirstOrDefault(FileKind.Challenge);

    private static ImmutableArray<string> FindScenarioProblems(byte[] content) =>
    [
        .. ScenarioReader.Read(content).Problems.Select(problem => problem.ToString()),
        .. HomeworkText.Declares(content, "dynamokv")
            ? []
            : new[] { $"The scenario lacks its version. Add the line 'dynamokv: {ScenarioFile.Language}'." },
        "This file is a scenario, not a challenge, a lesson or an assignment. Use 'dynamokv run' to check its assertions.",
    ];

    private static Findings CheckLesson(byte[] content, CancellationToken cancellationToken)
    {
        var (lesson, errors) = LessonReader.Read(content, BuiltInScenarios.Default.Resolve);
        if (lesson is null)
        {
            return new([.. errors.Select(error => error.ToString())], "", []);
        }

        var source = new LessonSource(TextDecoding.Decode(content));
        return new(
            [.. LessonTester.Run(lesson, cancellationToken).Problems.Select(problem => $"{source.Locate(problem.Place)}: {problem}")],
            "Valid.",
            LessonStyle.Review(lesson).Select(advice => $"Advice: {source.Locate(advice.Place)}: {advice.Text}"));
    }

    private static IEnumerable<string> FindWarnings(Challenge? challenge) =>
        challenge is null ? [] : GoalKeyWarnings.Find(challenge).Select(warning => $"Warning: {warning}");

    private static async Task<Findings> CheckChallengeAsync(
        byte[] content, CancellationToken cancellationToken)
    {
        var (challenge, errors) = ChallengeReader.Read(content);
        var problems = challenge is null
            ? [.. errors.Select(error => error.ToString())]
            : await ChallengeTrial.FindProblemsAsync(challenge, new ChallengeJudge(), cancellationToken);
        return new(problems, challenge?.Solution is null ? "Valid, but it has no solution to play." : "Valid.", FindWarnings(challenge));
    }

    private static async Task<Findings> CheckAssignmentAsync(
        byte[] content, CancellationToken cancellationToken)
    {
        var (assignment, errors) = AssignmentReader.Read(content, GradeCommand.BuiltInSources);
        if (assignment is null)
        {
            return new([.. errors.Select(error => error.ToString())], "", []);
        }

        var unplayed = string.Join(", ", assignment.Items
            .Where(item => item is AssignmentItem.OfChallenge { Challenge.Solution: null }).Select(item => item.Id));
        return new(
            await AssignmentTrial.FindProblemsAsync(assignment, GradeCommand.BuiltInSources, cancellationToken),
            unplayed.Length == 0 ? "Valid." : $"Valid, but these items have no solution to play: {unplayed}.",
            assignment.Items.OfType<AssignmentItem.OfChallenge>().SelectMany(item => FindWarnings(item.Challenge)));
    }

    private enum FileKind
    {
        Assignment,
        Lesson,
        Challenge,
        Scenario,
    }

    /// <param name="Success">The line to print if there are no problems.</param>
    /// <param name="Notes">Warnings and advice, which do not make a file invalid.</param>
    private sealed record Findings(ImmutableArray<string> Problems, string Success, IEnumerable<string> Notes);
}
