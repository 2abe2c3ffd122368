using DynamoKv.Tests.Storage;
using DynamoKv.Web.Cli;
using DynamoKv.Web.Hosting.Configuration;
using DynamoKv.Web.Sessions.Library;

namespace DynamoKv.Tests.Sessions.Library;

/// <summary>Tests that scenario files name a schema that exists, and that the line stays out of their text.</summary>
public sealed class SchemaCommentTests
{
    private const string Prefix = "# yaml-language-server: $schema=";

    [Theory]
    [InlineData(false)]
    [SlowData(true)]
    public void Every_bundled_scenario_names_the_schema(bool isInstalled)
    {
        var root = isInstalled ? BuiltInScenarios.DefaultRoot : Repository.GetPath("scenarios");
        var entries = new BuiltInScenarios(root).All;

        Assert.NotEmpty(entries);
        Assert.All(entries, entry => AssertFile(Path.Combine(root, entry.Folder, $"{entry.Id}.yaml"), entry.Text));
    }

    [Fact]
    public void A_saved_scenario_names_the_schema_and_keeps_its_text()
    {
        const string Yaml = "dynamokv: 1\nname: mine\n";
        using var folder = new TemporaryFolder();
        var store = new SavedScenarioStore(folder.Path);

        store.Save(Yaml, overwrite: false);

        Assert.Equal(Yaml, Assert.Single(store.GetAll()).Text);
        AssertFile(Assert.Single(ScenarioSource.ListFiles(folder.Path)), Yaml);
    }

    [Fact]
    public void Saved_JSON_gets_no_comment()
    {
        const string Json = """{"dynamokv": 1, "name": "mine"}""";
        using var folder = new TemporaryFolder();

        new SavedScenarioStore(folder.Path).Save(Json, overwrite: false);

        Assert.Equal(Json, File.ReadAllText(Path.Combine(folder.Path, "mine.yaml")));
    }

    [Fact]
    public void A_download_says_where_the_fields_are_and_runs_as_the_same_bytes()
    {
        const string Yaml = "dynamokv: 1\nname: mine\n";

        var download = SchemaComment.AddForDownload(SchemaComment.AddForDownload(Yaml));

        Assert.All(
            download.Split(' ').Where(word => word.StartsWith("docs/", StringComparison.Ordinal)).DefaultIfEmpty("none"),
            path => Assert.True(File.Exists(Repository.GetPath(path.TrimEnd('.', ','))), path));
        Assert.Equal(Yaml, Encoding.UTF8.GetString(SchemaComment.Remove(Encoding.UTF8.GetBytes(download))));
        Assert.Equal("{}", SchemaComment.AddForDownload("{}"));
    }

    [Fact]
    public void A_download_of_an_older_release_runs_as_the_same_bytes()
    {
        const string Line = "# Fields: see docs/reference/scenario-fields.md. For completion in an editor, use "
            + "docs/scenario.schema.json, beside the folder that 'dynamokv scenarios' prints.\n";

        Assert.Equal("name: a"u8.ToArray(), SchemaComment.Remove(Encoding.UTF8.GetBytes(Line + "name: a")));
    }

    [Fact]
    public void A_comment_that_names_another_schema_is_kept()
    {
        var bytes = Encoding.UTF8.GetBytes($"{Prefix}mine.json\ndynamokv: 1\n");

        Assert.Equal(bytes, SchemaComment.Remove(bytes));
    }

    [Fact]
    public void A_command_reports_the_line_number_in_the_file()
    {
        var bytes = Encoding.UTF8.GetBytes($"{Prefix}../docs/scenario.schema.json\ndynamokv: 1\nname: x\nsede: 1\n");

        var error = Assert.Throws<SettingException>(() => ScenarioSource.Parse("x.yaml", bytes));

        Assert.Contains("line 4", error.Message, StringComparison.Ordinal);
    }

    private static void AssertFile(string path, string text)
    {
        var parts = File.ReadAllText(path).Split('\n', 2);
        Assert.StartsWith(Prefix, parts[0], StringComparison.Ordinal);

        var schema = File.ReadAllText(Path.Combine(Path.GetDirectoryName(path)!, parts[0][Prefix.Length..]));
        Assert.Contains("\"title\": \"DynamoKv scenario\"", schema, StringComparison.Ordinal);
        Assert.Equal(text, parts[1]);
        Assert.Equal(text, Encoding.UTF8.GetString(ScenarioSource.Load(path).Bytes));
    }
}
