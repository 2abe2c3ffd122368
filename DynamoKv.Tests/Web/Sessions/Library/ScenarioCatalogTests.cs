// Tests the scenario library, which contains built-in and user-saved scenarios.
using DynamoKv.Engine.Scenarios;
using DynamoKv.Web.Sessions.Library;
using DynamoKv.Web.UI.Experiments.Scenarios;

namespace DynamoKv.Tests.Sessions.Library;

public sealed class ScenarioCatalogTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("dynamokv-library-").FullName;

    private SavedScenarioStore SavedScenarioStore => new(Path.Combine(_folder, "scenarios"));

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Theory]
    [InlineData(ScenarioOrigin.BuiltIn, "", "Hot key")]
    [InlineData(ScenarioOrigin.BuiltIn, "title: A skewed workload", "A skewed workload")]
    [InlineData(ScenarioOrigin.UserSaved, "", "hot-key")]
    [InlineData(ScenarioOrigin.UserSaved, "title: A skewed workload", "A skewed workload (hot-key)")]
    public void Scenario_without_a_title_is_listed_by_name(ScenarioOrigin origin, string line, string expected)
    {
        var id = origin == ScenarioOrigin.UserSaved ? ScenarioEntry.UserSavedPrefix + "hot-key" : "hot-key";
        var reading = ScenarioReader.Read($"dynamokv: 1\nname: hot-key\n{line}\n");

        Assert.Empty(reading.Problems);
        Assert.Equal(expected, new ScenarioEntry(id, origin, "", "", reading).Title);
    }

    [Slow]
    [Fact]
    public void Every_scenario_in_the_repository_ships_with_the_server_and_is_valid()
    {
        var files = Directory.EnumerateFiles(Repository.GetPath("scenarios"), "*.yaml", SearchOption.AllDirectories)
            .Where(file => !ChallengeLibrary.IsChallengeFile(Repository.GetPath("scenarios"), file))
            .Where(file => !LessonLibrary.IsLessonFile(Repository.GetPath("scenarios"), file)).Select(Path.GetFileNameWithoutExtension).Order(StringComparer.Ordinal);

        var shipped = BuiltInScenarios.Default.All;

        Assert.Equal(files, shipped.Select(entry => entry.Id));
        ProblemAssert.None(shipped.SelectMany(entry => entry.ParseResult.Problems.Select(problem => $"{entry.Id}: {problem}")));
        ProblemAssert.None(shipped.Where(entry => entry.ParseResult.File?.Name != entry.Id).Select(entry => $"{entry.Id} is named {entry.ParseResult.File?.Name}"));
    }

    [Fact]
    public void Finding_a_built_in_scenario_does_not_read_the_other_files()
    {
        File.WriteAllText(Path.Combine(_folder, "first.yaml"), CreateScenarioText("first"));
        File.WriteAllText(Path.Combine(_folder, "second.yaml"), CreateScenarioText("before"));
        var scenarios = new BuiltInScenarios(_folder);

        Assert.Equal("first", scenarios.Find("first")?.ParseResult.File?.Name);
        Assert.Null(scenarios.Find("third"));
        File.WriteAllText(Path.Combine(_folder, "second.yaml"), CreateScenarioText("after"));

        Assert.Equal(["first", "after"], scenarios.All.Select(entry => entry.ParseResult.File?.Name));
    }

    [Fact]
    public void Saved_scenario_persists_across_server_restarts()
    {
        var saved = SavedScenarioStore.Save(CreateScenarioText("mine-1"), overwrite: false);

        Assert.Equal("my.mine-1", saved.Id);
        Assert.Equal([saved.Text], SavedScenarioStore.GetAll().Select(entry => entry.Text));
        Assert.Equal(ScenarioOrigin.UserSaved, new ScenarioLibrary(new BuiltInScenarios(_folder), SavedScenarioStore).Find("my.mine-1")!.Origin);
    }

    [Fact]
    public void Save_rejects_a_duplicate_name_unless_replacement_is_allowed()
    {
        SavedScenarioStore.Save(CreateScenarioText("twice"), overwrite: false);

        Assert.Contains(
            "already",
            Assert.Throws<SaveRejectedException>(
                () => SavedScenarioStore.Save(CreateScenarioText("twice", seed: 7), overwrite: false)).Message,
            StringComparison.Ordinal);
        SavedScenarioStore.Save(CreateScenarioText("twice", seed: 7), overwrite: true);

        Assert.Equal(7ul, Assert.Single(SavedScenarioStore.GetAll()).ParseResult.File!.Seed);
    }

    [Fact]
    public void Save_rejects_an_invalid_scenario()
    {
        var refused = Assert.Throws<SaveRejectedException>(() => SavedScenarioStore.Save("dynamokv: 1\nname: x\nsede: 1\n", overwrite: true));

        Assert.Contains("line 3", refused.Message, StringComparison.Ordinal);
        Assert.Empty(SavedScenarioStore.GetAll());
    }

    [Theory]
    [InlineData("../outside")]
    [InlineData("..")]
    [InlineData("a/b")]
    [InlineData("a\\b")]
    [InlineData("C:x")]
    [InlineData("/etc/passwd")]
    [InlineData("Upper")]
    [InlineData("dot.dot")]
    [InlineData("nul\0l")]
    [InlineData("")]
    public void Rejects_scenario_names_that_allow_path_traversal(string name)
    {
        File.WriteAllText(Path.Combine(_folder, "outside.yaml"), CreateScenarioText("outside"));
        SavedScenarioStore.Save(CreateScenarioText("inside"), overwrite: false);

        Assert.False(FileTextStore.IsValidName(name));
        Assert.Null(SavedScenarioStore.Find(name));
        SavedScenarioStore.Delete(name);

        Assert.True(File.Exists(Path.Combine(_folder, "outside.yaml")));
        Assert.Single(SavedScenarioStore.GetAll());
    }

    [Slow]
    [Fact]
    [Limit("Saved scenarios")]
    public void Save_enforces_the_text_length_and_scenario_count_limits()
    {
        Assert.Contains(
            "limit is 32,000",
            Assert.Throws<SaveRejectedException>(
                () =>
                    SavedScenarioStore.Save(
                        CreateScenarioText("long") + new string('#', SavedScenarioStore.MaxTextLength), false)).Message,
            StringComparison.Ordinal);
        Directory.CreateDirectory(Path.Combine(_folder, "scenarios"));
        foreach (var number in Enumerable.Range(0, SavedScenarioStore.MaxCount))
        {
            File.WriteAllText(Path.Combine(_folder, "scenarios", $"s{number}.yaml"), "dynamokv: 1");
        }

        Assert.Contains(
            $"limit of {SavedScenarioStore.MaxCount} saved",
            Assert.Throws<SaveRejectedException>(
                () => SavedScenarioStore.Save(CreateScenarioText("one-more"), overwrite: false)).Message,
            StringComparison.Ordinal);
    }

    [Fact]
    public void Listing_tolerates_partially_written_and_invalid_files()
    {
        SavedScenarioStore.Save(CreateScenarioText("whole"), overwrite: false);
        File.WriteAllText(Path.Combine(_folder, "scenarios", "torn.yaml.half"), "dynamo");
        File.WriteAllText(Path.Combine(_folder, "scenarios", "wrong.yaml"), "dynamo");

        Assert.Equal(["whole", "wrong"], SavedScenarioStore.GetAll().Select(entry => entry.Name));
        Assert.NotEmpty(SavedScenarioStore.Find("wrong")!.ParseResult.Problems);
    }

    [Theory]
    [InlineData("stale partition", true)]
    [InlineData("STALE", true)]
    [InlineData("stale nowhere", false)]
    [InlineData("", true)]
    public void Search_matches_only_scenarios_that_contain_every_term(string query, bool isFound)
    {
        var text = CreateScenarioText("stale-read-under-partition");

        Assert.Equal(isFound, new ScenarioEntry("stale-read-under-partition", ScenarioOrigin.BuiltIn, "", text, ScenarioReader.Read(text)).MatchesSearch(query));
    }

    [Fact]
    public void Theme_comes_from_the_file_and_defaults_to_the_folder_name()
    {
        static string GetTheme(string folder, string line) =>
            new ScenarioEntry(
                "x", ScenarioOrigin.BuiltIn, folder, "", ScenarioReader.Read($"dynamokv: 1\nname: x\n{line}")).Theme;

        Assert.Equal("disks", GetTheme("more/quorums", "theme: disks\n"));
        Assert.Equal("quorums", GetTheme("more/quorums", ""));
        Assert.Equal("", GetTheme("", ""));
    }

    [Slow]
    [Fact]
    public void Every_built_in_scenario_has_a_known_theme() =>
        ProblemAssert.None(ScenarioTheme.GroupByTheme(BuiltInScenarios.Default.All)
            .Where(theme => theme.Id == "other" || theme.Title == theme.Id) // An unknown theme has no title.
            .SelectMany(theme => theme.Entries)
            .Select(entry => $"{entry.Id}: '{entry.Theme}'"));

    private static string CreateScenarioText(string name, int seed = 1) => $"dynamokv: 1\nname: {name}\nseed: {seed}\n";
}
