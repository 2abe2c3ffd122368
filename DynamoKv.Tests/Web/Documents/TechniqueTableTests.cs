using System.Text.RegularExpressions;
using DynamoKv.Tests.Lessons;
using DynamoKv.Tests.UI.Experiments.Bundled;
using DynamoKv.Web.UI.Player.Demos;

namespace DynamoKv.Tests.Documents;

/// <summary>Checks the table that leads from the Dynamo paper to the code.</summary>
public sealed partial class TechniqueTableTests
{
    private const string Page = "docs/how-dynamo-works.md";
    private const string Server = "http://localhost:8080";
    private const int MaxLineLength = 120;

    private static readonly Technique[] Techniques =
    [
        .. File.ReadLines(Repository.GetPath(Page))
            .SkipWhile(line => !line.StartsWith("| Technique |", StringComparison.Ordinal))
            .Skip(2).TakeWhile(line => line.Length > 0).Select(ParseRow),
    ];

    [Fact]
    public void Covers_every_section_of_the_design() => Assert.Superset(
        new HashSet<string> { "4.1", "4.2", "4.3", "4.4", "4.5", "4.6", "4.7", "4.8.1", "4.8.2", "4.8.3", "4.9" },
        Techniques.SelectMany(technique => technique.Sections).ToHashSet());

    [Theory]
    [InlineData("README.md")]
    [InlineData("ARCHITECTURE.md")]
    public void Entry_pages_link_to_the_table(string page) => Assert.Contains(
        $"({Page}#from-the-paper-to-the-code)", File.ReadAllText(Repository.GetPath(page)), StringComparison.Ordinal);

    [Fact]
    public void Each_source_file_declares_the_named_class() => Assert.All(
        Techniques.SelectMany(technique => technique.Sources),
        source => Assert.Matches($@"\bclass {source.Text}\b", source.ReadFile()));

    [Fact]
    public void Each_source_file_fits_in_120_columns() => ProblemAssert.None(
        from source in Techniques.SelectMany(technique => technique.Sources)
        from line in source.ReadFile().Split('\n').Index()
        where line.Item.TrimEnd().Length > MaxLineLength
        select $"{source.Target}:{line.Index + 1} is longer than {MaxLineLength} columns");

    [Fact]
    public void Each_test_exists_and_uses_its_transcript() => Assert.All(Techniques, technique =>
    {
        var declaration = $"void {technique.Test.Text.Replace(' ', '_')}(";
        var method = Assert.Single(
            technique.Test.ReadFile().Split("public "),
            member => member.StartsWith(declaration, StringComparison.Ordinal));
        Assert.All(technique.Transcripts, transcript => Assert.Contains(
            $"\"{Path.GetFileNameWithoutExtension(transcript.Target)}\"", method, StringComparison.Ordinal));
    });

    [Fact]
    public void Each_lesson_demo_and_experiment_exists()
    {
        string[] known =
        [
            .. LessonFiles.Names.Select(LessonFiles.Load).Select(one => $"lesson {one.Number} /lessons/{one.Id}"),
            .. DemoCatalog.All.Select(demo => $"demo /lab/main?demo={demo.Id}"),
            .. BundledExperiment.All.Select(one => $"experiment /experiments/{one.Scenario.Name}"),
        ];

        ProblemAssert.None(Techniques.SelectMany(technique => technique.Pages)
            .Select(page => $"{page.Text} {page.Target.Replace(Server, "", StringComparison.Ordinal)}")
            .Except(known, StringComparer.OrdinalIgnoreCase));
    }

    private static Technique ParseRow(string row)
    {
        var cells = row.Split(" | ");
        var tests = ParseLinks(cells[3]);
        return new(cells[1].Split(", "), ParseLinks(cells[2]), tests[0], tests[1..], ParseLinks(cells[4]));
    }

    private static Link[] ParseLinks(string cell)
    {
        Assert.Matches(LinkRegex(), cell);
        return [.. LinkRegex().Matches(cell).Select(match => new Link(match.Groups[1].Value, match.Groups[2].Value))];
    }

    [GeneratedRegex(@"\[`?([^\]`]+)`?\]\(([^)]+)\)")]
    private static partial Regex LinkRegex();

    private sealed record Technique(string[] Sections, Link[] Sources, Link Test, Link[] Transcripts, Link[] Pages);

    private sealed record Link(string Text, string Target)
    {
        public string ReadFile() => File.ReadAllText(Repository.GetPath($"docs/{Target}"));
    }
}
