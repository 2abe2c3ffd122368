using System.Text.RegularExpressions;
using AngleSharp.Html.Parser;
using DynamoKv.Web.Manual;
using YamlDotNet.RepresentationModel;

namespace DynamoKv.Tests.Manual;

/// <summary>
/// Students can read the whole manual during a class, so no file of it may contain an answer to a built-in lesson,
/// lecture or challenge, or to the example homework.
/// </summary>
public sealed partial class ManualAnswerTests
{
    private static readonly string[] Folders = ["lessons", "lectures", "challenges"];

    /// <summary>Fields that contain the moves or settings of a solution.</summary>
    private static readonly string[] SolutionFields = ["solution", "fix_it.solution", "good", "reveal"];

    /// <summary>Fields whose sentences are shown only after an attempt.</summary>
    private static readonly string[] FeedbackFields = ["says", "explanation"];

    private static readonly Lazy<(string Id, string[] Answers)[]> Material = new(() =>
    [
        .. Folders.SelectMany(folder => Directory.GetFiles(Repository.GetPath($"scenarios/{folder}")))
            .Append(Repository.GetPath("docs/examples/quorums-homework.yaml"))
            .Select(path => (Path.GetFileNameWithoutExtension(path), ReadAnswers(path))),
    ]);

    [Slow]
    [Fact]
    public void No_file_of_the_manual_contains_an_answer() => ProblemAssert.None(
        from file in ManualSite.BuiltIn.Files
        where Path.GetExtension(file.Key) != ".png"
        from answer in FindAnswers(ReadText(file.Key, file.Value))
        select $"{file.Key}: {answer}");

    [Slow]
    [Theory]
    [InlineData("lessons/n-r-w.yaml")]
    [InlineData("lectures/dynamo-lecture.yaml")]
    [InlineData("challenges/stale-read.yaml")]
    [InlineData("challenges/fresh-reads.yaml")]
    public void Detects_a_copy_of_a_built_in_file(string path) =>
        Assert.NotEmpty(FindAnswers(File.ReadAllText(Repository.GetPath($"scenarios/{path}"))));

    [Slow]
    [Theory]
    [InlineData("assignment: quorums-homework")]
    [InlineData("items:\n  n-r-w:\n    steps: { cheapest: { choice: 0 } }")]
    [InlineData("items:\n  stale-read:\n    solution: []")]
    public void Detects_a_submission_for_built_in_material(string text) => Assert.NotEmpty(FindAnswers(text));

    private static IEnumerable<string> FindAnswers(string text)
    {
        var letters = Normalize(text);
        var submitted = SubmittedIdRegex().Matches(text).Select(match => match.Groups["id"].Value).ToHashSet();
        return Material.Value.SelectMany(file => file.Answers
            .Where(answer => letters.Contains(answer, StringComparison.Ordinal))
            .Concat(submitted.Contains(file.Id) ? ["a submission"] : [])
            .Select(answer => $"{file.Id}: {answer}"));
    }

    private static string[] ReadAnswers(string path)
    {
        var yaml = new YamlStream();
        yaml.Load(new StringReader(File.ReadAllText(path)));
        return [.. yaml.Documents[0].AllNodes.OfType<YamlMappingNode>().SelectMany(mapping => mapping.Children)
            .Select(field => DescribeAnswer(field.Key.ToString(), field.Value)).OfType<string>().Select(Normalize)];
    }

    // A move such as a put is common in examples, so it counts only together with the name of its field.
    private static string? DescribeAnswer(string field, YamlNode value) =>
        SolutionFields.Contains(field) ? field.Split('.')[^1] + Flatten(value)
        : FeedbackFields.Contains(field) ? Flatten(value)
        : null;

    private static string Flatten(YamlNode node) =>
        string.Concat(node.AllNodes.OfType<YamlScalarNode>().Select(scalar => scalar.Value));

    /// <summary>Ignores layout and punctuation, which differ between YAML, Markdown and HTML.</summary>
    private static string Normalize(string text) => string.Concat(text.Where(char.IsLetterOrDigit));

    private static string ReadText(string path, byte[] contents) => Path.GetExtension(path) == ".html"
        ? new HtmlParser().ParseDocument(Encoding.UTF8.GetString(contents)).Body!.TextContent
        : Encoding.UTF8.GetString(contents);

    [GeneratedRegex(@"\bassignment: (?<id>[\w-]+)|(?<id>[\w-]+):[\s{]+(steps|solution):")]
    private static partial Regex SubmittedIdRegex();
}
