using DynamoKv.Engine.Challenges;

namespace DynamoKv.Tests.Challenges;

/// <summary>Loads the challenge files in scenarios/challenges, and judges answers that are written as text.</summary>
internal static class ChallengeFiles
{
    public static IReadOnlyList<string> Names { get; } =
    [
        .. Directory.EnumerateFiles(Repository.GetPath("scenarios/challenges"), "*.yaml")
            .Select(path => Path.GetFileNameWithoutExtension(path)).Order(StringComparer.Ordinal),
    ];

    /// <summary>One judge for all tests, so that each hunt runs only once.</summary>
    public static ChallengeJudge Judge { get; } = new();

    public static string ReadText(string name) =>
        File.ReadAllText(Repository.GetPath($"scenarios/challenges/{name}.yaml"));

    /// <summary>Returns a file's text with a fragment replaced, which must occur in it.</summary>
    public static string Edit(string name, string original, string replacement)
    {
        var text = ReadText(name);
        Assert.Contains(original, text, StringComparison.Ordinal);
        return text.Replace(original, replacement, StringComparison.Ordinal);
    }

    public static Challenge Load(string name) => Parse(ReadText(name));

    public static Challenge Parse(string text)
    {
        var (challenge, problems) = ChallengeReader.Read(text);
        Assert.True(challenge is not null, string.Join('\n', problems));
        return challenge;
    }

    public static ChallengeAnswer ParseAnswer(string text)
    {
        var answer = ChallengeAnswer.Parse(text, out var problem);
        Assert.True(answer is not null, problem);
        return answer;
    }

    public static Task<ChallengeVerdict> JudgeAsync(Challenge challenge, string answer) =>
        JudgeAsync(challenge, ParseAnswer(answer));

    public static Task<ChallengeVerdict> JudgeAsync(Challenge challenge, ChallengeAnswer answer) =>
        Judge.JudgeAsync(challenge, answer, TestContext.Current.CancellationToken);
}
