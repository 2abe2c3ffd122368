// Checks the limits in docs/reference/limits.md and docs/reference/settings.md against their tests.
using System.Reflection;
using DynamoKv.Web.Hosting.Configuration;
using Microsoft.Extensions.Configuration;

namespace DynamoKv.Tests.Documents;

public sealed class LimitListTests
{
    private const string Header = "| Limit | Value |";

    private static readonly string[] FixedLimits =
    [
        .. File.ReadLines(Repository.GetPath("docs/reference/limits.md"))
            .Where(line => line != Header && line.StartsWith("| ", StringComparison.Ordinal))
            .Select(line => line.Replace("`", "", StringComparison.Ordinal).Replace("**", "", StringComparison.Ordinal))
            .Select(line => line.Split('|', StringSplitOptions.TrimEntries)[1]),
    ];

    private static readonly string[] Settings =
    [
        .. File.ReadLines(Repository.GetPath("docs/reference/settings.md"))
            .Where(line => line.StartsWith("| `DynamoKv:Limits:", StringComparison.Ordinal)
                || line.StartsWith("| `DynamoKv:Simulation:Max", StringComparison.Ordinal))
            .Select(line => line.Split('`')[1]),
    ];

    [Fact]
    public void Every_documented_limit_has_a_test_and_every_tested_limit_is_documented()
    {
        var documented = FixedLimits.Concat(Settings).ToList();
        var tested = TestNames.Methods
            .SelectMany(method => method.GetCustomAttributes<LimitAttribute>()).Select(limit => limit.Name).ToList();

        Assert.True(documented.Count > 20);
        ProblemAssert.None(documented.Except(tested).Select(name => $"No test has [Limit(\"{name}\")]."));
        ProblemAssert.None(tested.Except(documented).Select(name => $"The limit '{name}' is not documented."));
    }

    [Fact]
    public void Every_limit_setting_rejects_a_non_numeric_value() => Assert.All(
        Settings,
        setting => Assert.Contains($"'many' for the setting {setting}.", GetValidationError(setting), StringComparison.Ordinal));

    [Fact]
    public void Every_limit_setting_is_documented()
    {
        var settings = typeof(ServerLimits).GetProperties().Where(property => property.CanWrite)
            .Select(property => $"DynamoKv:Limits:{property.Name}").ToList();
        Assert.NotEmpty(settings);
        Assert.Empty(settings.Except(Settings));
    }

    private static string GetValidationError(string setting) => Assert.Throws<SettingException>(() => OptionsReader.Read(
        new ConfigurationBuilder().AddInMemoryCollection([KeyValuePair.Create<string, string?>(setting, "many")]).Build())).Message;
}
