// Checks docs/reference/limits.md against the settings and against the tests listed in docs/contributing/test-coverage.md.
using DynamoKv.Tests.Architecture;
using DynamoKv.Web.Hosting.Configuration;
using Microsoft.Extensions.Configuration;

namespace DynamoKv.Tests.Documents;

public sealed class LimitListTests
{
    private static readonly string[][] Rows = ReadTableRows("docs/reference/limits.md", "| Limit | Value | Setting |");

    [Fact]
    public void Every_documented_limit_refers_to_an_existing_test()
    {
        var tests = ReadTableRows("docs/contributing/test-coverage.md", "| Limit | Test |");

        Assert.True(Rows.Length > 20);
        Assert.Equal(Rows.Select(row => row[0]), tests.Select(row => row[0]));
        ProblemAssert.None(tests.Where(row => !TestNames.All.Contains(row[1])).Select(row => $"{row[0]}: {row[1]}"));
    }

    [Fact]
    public void Every_limit_setting_rejects_a_non_numeric_value() => Assert.All(
        Rows.Select(row => row[2]).Where(setting => setting.Length > 0),
        setting => Assert.Contains($"'many' for the setting {setting}.", GetValidationError(setting), StringComparison.Ordinal));

    [Fact]
    public void Every_limit_setting_is_documented()
    {
        var settings = typeof(ServerLimits).GetProperties().Where(property => property.CanWrite)
            .Select(property => $"DynamoKv:Limits:{property.Name}").ToList();
        Assert.NotEmpty(settings);
        Assert.Empty(settings.Except(Rows.Select(row => row[2])));
    }

    /// <summary>Returns the cells of every table row from the first occurrence of the header to the end of the page.</summary>
    private static string[][] ReadTableRows(string page, string header) =>
    [
        .. File.ReadLines(Repository.GetPath(page)).SkipWhile(line => line != header)
            .Where(line => line != header && line.StartsWith("| ", StringComparison.Ordinal))
            .Select(line => line.Trim('|').Split('|').Select(cell => cell.Trim().Trim('`')).ToArray()),
    ];

    private static string GetValidationError(string setting) => Assert.Throws<SettingException>(() => OptionsReader.Read(
        new ConfigurationBuilder().AddInMemoryCollection([KeyValuePair.Create<string, string?>(setting, "many")]).Build())).Message;
}
