using DynamoKv.Engine.Lessons.Acts;
using DynamoKv.Engine.Lessons.Checks;
using DynamoKv.Engine.Lessons.Grammar;
using DynamoKv.Engine.Lessons.Steps;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Grammar;
using DynamoKv.Engine.Scenarios.Shapes;

namespace DynamoKv.Engine.Challenges;

/// <summary>Defines the "break_it" section of a challenge file.</summary>
internal static class BreakItGrammar
{
    /// <summary>The largest move limit, and the most moves in a setup.</summary>
    public const int MaxMoves = 100;

    public const int MaxKeys = 10;

    private static readonly TimeSpan MaxWait = TimeSpan.FromMinutes(10);
    private static readonly MappingFieldFactory<BreakIt> Fields = new(new BreakIt());
    private static readonly MappingFieldFactory<ChallengeGoal> GoalFields = new(new("", LessonCheck.Never));
    private static readonly ListCodec<LessonAct> Moves = new(LessonActionCodec.Instance);

    private static readonly MappingCodec<ChallengeGoal> Goal = new(
        "break_it.goals", "A condition to reach.", GoalFields.Defaults,
        GoalFields.Define("text", "The condition as a sentence.", ScalarCodecs.Text,
            x => x.Text, (x, v) => x with { Text = v }, isRequired: true),
        GoalFields.Define("check", "The condition as a lesson check.", CheckGrammar.Check,
            x => x.Check, (x, v) => x with { Check = v }, isRequired: true));

    private static readonly MappingCodec<BreakIt> Section = new(
        "break_it", "Rules of a Break it challenge.", Fields.Defaults,
        Fields.Define("keys", "Keys that the player may use.", new ListCodec<Key>(NameCodecs.Key),
            x => x.Keys, (x, v) => x with { Keys = v }, isRequired: true),
        Fields.Define("clients", "Clients that the player may act as.", new ListCodec<string>(ScalarCodecs.Text),
            x => x.Clients, (x, v) => x with { Clients = v }),
        Fields.Define("setup", "Moves that have already been played.", Moves,
            x => x.Setup, (x, v) => x with { Setup = v }),
        Fields.Define("allow", "Kinds of move that the player may make.",
            new ListCodec<ActKind>(
                ScalarCodecs.Choice([.. ActKinds.All.Select(kind => (ActKinds.WordOf(kind), kind))])),
            x => x.Allow, (x, v) => x with { Allow = v }, isRequired: true),
        Fields.Define("permit", "Restricted moves that the player may make.", RestrictedMoves.Codec,
            x => x.Permits, (x, v) => x with { Permits = v }),
        Fields.Define("blind_writes", "Whether the player may write without a context.", ScalarCodecs.Boolean,
            x => x.AllowsBlindWrites, (x, v) => x with { AllowsBlindWrites = v }),
        Fields.Define("max_moves", "Move limit.", ScalarCodecs.Integer(1, MaxMoves),
            x => x.MaxMoves, (x, v) => x with { MaxMoves = v }),
        Fields.Define("pace", "Time that passes after each move except a wait.", ScalarCodecs.Duration,
            x => x.Pace, (x, v) => x with { Pace = v }),
        Fields.Define("wait", "Duration of a wait move.", ScalarCodecs.Duration,
            x => x.Wait, (x, v) => x with { Wait = v }),
        Fields.Define("goals", "Conditions that must all hold after the last move.", new ListCodec<ChallengeGoal>(Goal),
            x => x.Goals, (x, v) => x with { Goals = v }, isRequired: true),
        Fields.Define("vary", "What variants rename.",
            ScalarCodecs.Choice(
                ("nodes", VariantScope.Nodes), ("keys", VariantScope.Keys), ("none", VariantScope.None)),
            x => x.Varies, (x, v) => x with { Varies = v }),
        Fields.Define("par", "Length of the shortest known solution.", ScalarCodecs.Integer(1, MaxMoves),
            x => x.Par, (x, v) => x with { Par = v }),
        Fields.Define("solution", "The shortest known solution.", Moves,
            x => x.Solution, (x, v) => x with { Solution = v }))
    {
        Validator = Validate,
    };

    public static ScenarioValueCodec<BreakIt> Rules { get; } = new ConvertingCodec<BreakIt, BreakIt>(
        Section, rules => rules with { Par = Math.Max(rules.Par, rules.Solution.Length) }, _ => "");

    /// <summary>Returns an error if a goal cannot be checked against the scenario after every move.</summary>
    public static string? FindProblem(BreakIt rules, ScenarioFile scenario) =>
        rules.Goals.SelectMany(goal => Flatten(goal.Check)).Select(check => check switch
        {
            { RunsAgain: true } => "A goal cannot use 'same_seed' or 'as_predicted', because they are too slow.",
            VerdictCheck verdict => ChallengeGrammar.FindUnknownAssertion(verdict.Assertion, scenario),
            _ => null,
        }).FirstOrDefault(problem => problem is not null);

    private static IEnumerable<LessonCheck> Flatten(LessonCheck check) => (check switch
    {
        AllCheck all => all.Of,
        AnyCheck any => any.Of,
        InOrderCheck ordered => ordered.Of,
        NotCheck not => [not.Of],
        _ => [],
    }).SelectMany(Flatten).Prepend(check);

    private static string? Validate(BreakIt rules) =>
        rules.Keys.Length is 0 or > MaxKeys || rules.Keys.Distinct().Count() < rules.Keys.Length
            ? $"'keys' must list 1 to {MaxKeys} different keys."
        : rules.Clients.IsEmpty ? "'clients' must list at least one client."
        : rules.Goals.IsEmpty ? "'goals' must list at least one goal."
        : rules.Setup.Length > MaxMoves ? $"'setup' can have at most {MaxMoves} moves."
        : rules.Wait == TimeSpan.Zero || rules.Wait > MaxWait || rules.Pace > MaxWait
            ? $"'wait' must be longer than zero, and 'wait' and 'pace' can be at most {MaxWait.TotalMinutes} minutes."
        : Math.Max(rules.Par, rules.Solution.Length) > rules.MaxMoves ? "Par exceeds 'max_moves'. Raise 'max_moves'."
        : ChallengeGrammar.FindParProblem(rules.Par, rules.Solution.Length);
}
