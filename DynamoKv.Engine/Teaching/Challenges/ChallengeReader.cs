using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Shapes;
using DynamoKv.Engine.Scenarios.Text;

namespace DynamoKv.Engine.Challenges;

/// <summary>Parses and validates challenges written in YAML or JSON.</summary>
internal static class ChallengeReader
{
    public static ChallengeReading Read(ReadOnlySpan<byte> bytes) =>
        YamlFileReader.Read(bytes, Read, problem => new(null, [problem]));

    public static ChallengeReading Read(string text) =>
        YamlFileReader.Read(text, Read, problem => new(null, [problem]));

    /// <summary>Parses a challenge and each item of its "variants", and plays their setups.</summary>
    public static ChallengeReading Read(TextNode root)
    {
        var reading = CheckSetup(Parse(root, ChallengeNames.Keep(root)), root);
        foreach (var changes in reading.Challenge?.Alternatives ?? [])
        {
            var (changed, problem) = ApplyChanges((TextNode.Mapping)root, changes);
            var problems = changed is null
                ? [problem!]
                : CheckSetup(Parse(changed, ChallengeNames.Keep(changed)), changed).Problems;
            if (!problems.IsEmpty)
            {
                return new(null, [.. problems.Select(one => one with { Reason = $"In a variant: {one.Reason}" })]);
            }
        }

        return reading;
    }

    /// <summary>Parses one version of a challenge with the given names.</summary>
    internal static ChallengeReading Parse(TextNode root, ChallengeNames names)
    {
        var scope = new ScenarioParseContext();
        var challenge = ChallengeGrammar.File.Parse(names.Apply(root), scope);
        return scope.ErrorCount == 0
            ? new(challenge with { Source = (TextNode.Mapping)root }, [])
            : new(null, scope.ProblemsInSourceOrder);
    }

    /// <summary>Replaces fields of a challenge file. Returns either the changed file or a problem.</summary>
    internal static (TextNode.Mapping? File, ScenarioProblem? Problem) ApplyChanges(
        TextNode.Mapping root, ImmutableArray<(string Path, TextNode Value)> changes)
    {
        foreach (var (path, value) in changes)
        {
            var (changed, problem) = SweepPath.Set(root, path, value);
            if (changed is null)
            {
                return (null, new(value.At, "variants", $"Invalid path '{path}': {problem}"));
            }

            root = changed;
        }

        return (root, null);
    }

    // A setup that cannot be played is the author's error, so it must not surface later as a player's.
    private static ChallengeReading CheckSetup(ChallengeReading reading, TextNode root)
    {
        if (reading.Challenge is not { BreakIt: not null } challenge)
        {
            return reading;
        }

        try
        {
            using var game = new ChallengeGame(challenge);
            return reading;
        }
        catch (ArgumentException exception)
        {
            var setup = ChallengeNames.FindField(root, "break_it", "setup") ?? root;
            return new(null, [new ScenarioProblem(setup.At, "break_it.setup", exception.Message)]);
        }
    }
}
