using System.Reflection;
using System.Text.RegularExpressions;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Tests.Scenarios.Library;

namespace DynamoKv.Tests.UI.Experiments.Bundled;

/// <summary>Tests that every bundled experiment has an explanation, and that a test checks its claims.</summary>
public sealed class ExplanationCoverageTests
{
    private static readonly string[] Folders = ["questions", "paper", "experiments"];

    private static IEnumerable<ScenarioFile> Files => Folders
        .SelectMany(folder => Directory.GetFiles(Repository.GetPath($"scenarios/{folder}"), "*.yaml"))
        .Select(path => ScenarioReader.Require(File.ReadAllText(path)));

    [Fact]
    public void An_explanation_has_one_or_two_sentences_and_no_measurements() => Assert.All(Files, file =>
    {
        Assert.InRange(Regex.Count(file.Explanation, @"\.( |$)"), 1, 2);
        Assert.DoesNotMatch(@"\d\d|\d\.\d|\d ?(%|ms\b|s\b)", file.Explanation);
    });

    [Slow]
    [Fact]
    public void Every_explanation_has_a_test()
    {
        Type[] classes = [typeof(BundledExperimentTests), typeof(ExperimentFileTests)];
        var tested = classes.SelectMany(type => type.GetMethods())
            .SelectMany(method => method.GetCustomAttribute<ExplainsAttribute>()?.Scenarios ?? []);

        Assert.Equal(
            Files.Select(file => file.Name).Order(StringComparer.Ordinal),
            tested.Distinct().Order(StringComparer.Ordinal));
    }
}
