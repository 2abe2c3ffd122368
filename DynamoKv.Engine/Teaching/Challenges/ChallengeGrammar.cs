using DynamoKv.Engine.Hunting;
using DynamoKv.Engine.Lessons.Grammar;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Shapes;
using DynamoKv.Engine.Scenarios.Text;

namespace DynamoKv.Engine.Challenges;

/// <summary>Defines the top-level fields of a challenge file.</summary>
internal static class ChallengeGrammar
{
    public const int MaxAlternatives = 20;

    /// <summary>Reading a file plays its setup, before a server can apply its own limit on the cluster size.</summary>
    public const int MaxNodes = 30;

    private static readonly MappingFieldFactory<Challenge> Fields = new(new Challenge());

    public static MappingCodec<Challenge> File { get; } = new(
        "challenge", "The top-level fields of a challenge file.", Fields.Defaults,
        Fields.Define("dynamokv_challenge", "Version of the format.",
            ScalarCodecs.Integer(Challenge.Format, Challenge.Format),
            x => x.Version, (x, v) => x with { Version = v }, isRequired: true),
        Fields.Define("id", "Name in URLs, and the file name.", SharedLessonCodecs.Name,
            x => x.Id, (x, v) => x with { Id = v }, isRequired: true),
        Fields.Define("number", "Position in the list of challenges.", ScalarCodecs.Integer(1, 999),
            x => x.Number, (x, v) => x with { Number = v }),
        Fields.Define("title", "Title.", ScalarCodecs.Text,
            x => x.Title, (x, v) => x with { Title = v }, isRequired: true),
        Fields.Define("level", "Difficulty.",
            ScalarCodecs.Choice(
                ("easy", ChallengeLevel.Easy), ("medium", ChallengeLevel.Medium), ("hard", ChallengeLevel.Hard)),
            x => x.Level, (x, v) => x with { Level = v }),
        Fields.Define("summary", "One sentence for the list of challenges.", ScalarCodecs.Text,
            x => x.Summary, (x, v) => x with { Summary = v }),
        Fields.Define("text", "The task.", ScalarCodecs.Text,
            x => x.Text, (x, v) => x with { Text = v }, isRequired: true),
        Fields.Define("hints", "Hints, shown one at a time on request.", new ListCodec<string>(ScalarCodecs.Text),
            x => x.Hints, (x, v) => x with { Hints = v }),
        Fields.Define("explanation", "Text to show once the challenge is solved.", ScalarCodecs.Text,
            x => x.Explanation, (x, v) => x with { Explanation = v }),
        Fields.Define("lesson", "ID of the lesson that teaches the idea.", SharedLessonCodecs.Name,
            x => x.Lesson!, (x, v) => x with { Lesson = v }),
        Fields.Define("views", "Views to open.", SharedLessonCodecs.Views,
            x => x.Views, (x, v) => x with { Views = v }),
        Fields.Define("scenario", "The cluster, its workload and its assertions.",
            new ConvertingCodec<LessonScenarioSource, ScenarioFile>(
                new LessonScenarioCodec(), RequireSingleRun, _ => ""),
            x => x.Scenario, (x, v) => x with { Scenario = v }, isRequired: true),
        Fields.Define("break_it", "Rules of a Break it challenge.", BreakItGrammar.Rules,
            x => x.BreakIt!, (x, v) => x with { BreakIt = v }),
        Fields.Define("fix_it", "Rules of a Fix it challenge.", FixItGrammar.Rules,
            x => x.FixIt!, (x, v) => x with { FixIt = v }),
        Fields.Define("variants", "Other versions of the puzzle.",
            new ListCodec<ImmutableArray<(string, TextNode)>>(
                new DictionaryCodec<TextNode>("path", new RawNodeCodec())),
            x => x.Alternatives, (x, v) => x with { Alternatives = v }))
    {
        Validator = Validate,
    };

    /// <summary>Checks the par, which a file gives as a number, as a solution of some size, or as both.</summary>
    public static string? FindParProblem(int par, int solutionSize) =>
        par == 0 && solutionSize == 0 ? "Specify 'solution', 'par' or both."
        : par == 0 || solutionSize == 0 || par == solutionSize ? null
        : $"'par' is {par}, but the size of 'solution' is {solutionSize}.";

    /// <summary>Returns an error if the scenario has no assertion with this ID.</summary>
    public static string? FindUnknownAssertion(string id, ScenarioFile scenario) =>
        scenario.Assertions.Any(assertion => assertion.Id == id) ? null
        : $"Unknown assertion '{id}'. Add it to 'assert' in the scenario.";

    private static ConversionResult<ScenarioFile> RequireSingleRun(LessonScenarioSource source) => source switch
    {
        { Name: not null } => ConversionResult<ScenarioFile>.Failure("Write the scenario inline, not as a name."),
        { File.IsPlacedPerSeed: true } => ConversionResult<ScenarioFile>.Failure(
            "A challenge's moves and attacks depend on where each key is stored. Remove 'workload.keys.placement'."),
        { File: { Sweep.IsEmpty: true, Repeat: 1 } file } => file,
        _ => ConversionResult<ScenarioFile>.Failure("A challenge has one scenario. Remove 'sweep' and 'repeat'."),
    };

    private static string? Validate(Challenge challenge) => challenge switch
    {
        { Alternatives.Length: > MaxAlternatives } => $"'variants' can have at most {MaxAlternatives} items.",
        { Scenario.Cluster.Nodes.Length: > MaxNodes } => $"A challenge can have at most {MaxNodes} nodes.",
        { BreakIt: { } rules, FixIt: null } => BreakItGrammar.FindProblem(rules, challenge.Scenario),
        { BreakIt: null, FixIt: { } rules } => FindProblem(rules, challenge.Scenario),
        _ => "Specify exactly one of 'break_it' and 'fix_it'.",
    };

    private static string? FindProblem(FixIt rules, ScenarioFile scenario)
    {
        var (start, problem) = FixItScenario.Configure(scenario, rules, ChallengeAnswer.Empty.Settings);
        return problem ?? FixItScenario.Configure(scenario, rules, rules.Solution).Error
            ?? rules.Guarantees.Select(one => ScenarioHunt.FindProblem(start!, new() { Assertion = one.Assertion }))
                .Concat(rules.Guarantees.Select(one => FindUnknownAssertion(one.Assertion, scenario)))
                .Concat(rules.Budgets.Select(one => FindUnknownAssertion(one.Assertion, scenario)))
                .FirstOrDefault(found => found is not null);
    }
}
