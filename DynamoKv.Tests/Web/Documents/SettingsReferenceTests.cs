using System.ComponentModel.DataAnnotations;
using System.Reflection;
using System.Xml.Linq;
using DynamoKv.Web.Cli;
using DynamoKv.Web.Hosting.Configuration;
using Microsoft.Extensions.Configuration;
using static DynamoKv.Tests.Documents.GeneratedPage;

namespace DynamoKv.Tests.Documents;

/// <summary>Generates the settings reference from the settings' initializers, attributes and XML comments.</summary>
public sealed class SettingsReferenceTests
{
    private const string Introduction = """
        # Settings

        A server reads its settings at startup, and rejects unknown names and invalid values. Each source below overrides the ones above it.

        | Source | Example |
        |---|---|
        | `appsettings.json` in the program's folder | `{ "DynamoKv": { "Quorum": { "N": 2 } } }` |
        | An environment variable | `DynamoKv__Quorum__N=2` |
        | A file in the folder that `DYNAMOKV_SECRETS` names | A file named `DynamoKv__Security__ClusterSecret` |
        | The command line | `--DynamoKv:Quorum:N=2`, or the setting's option in `--help` |

        The settings of ASP.NET Core, such as `Logging` and `Kestrel`, also apply. The `PORT` environment variable, like `--port`, sets the HTTP port.

        `Kestrel:Endpoints` overrides that port, so a node that would advertise a port on which it does not listen requires `--address`.

        [Limits](limits.md) lists the limits that have no setting.
        """;

    private static readonly XDocument Comments =
        XDocument.Load(Path.ChangeExtension(typeof(DynamoKvSettings).Assembly.Location, ".xml"));

    private static readonly ILookup<string, string> OptionsBySetting = new StartNodeCommand().Options
        .OfType<SettingOption>().Where(option => !option.Hidden)
        .Select(option => (option.Key, Text: $"`{option.Name}`{(option.FlagValue == "false" ? " sets `false`" : "")}"))
        .Concat(CommandLine.SimulatorSwitchMappings.Select(option => (Key: option.Value, Text: $"`{option.Key}`")))
        .ToLookup(option => option.Key, option => option.Text);

    private static IEnumerable<Setting> Defaults => FindSettings(
        new DynamoKvSettings { Replication = ReplicationSection.From(ReplicationSection.Defaults) });

    [Fact]
    public void Settings_reference_is_current() => AssertCurrent(
        "docs/reference/settings.md",
        nameof(SettingsReferenceTests),
        Defaults.GroupBy(setting => setting.Path.Split(':') is [_, var section, _, ..] ? section : "General")
            .SelectMany(section => section.Select(FormatSetting)
                .Prepend($"\n## {section.Key}\n\n| Setting | Description | Values | Default |\n|---|---|---|---|"))
            .Prepend(Introduction));

    [Fact]
    public void Shipped_settings_file_keeps_the_documented_defaults()
    {
        using var file = new ConfigurationManager();
        file.AddJsonFile(Repository.GetPath("appsettings.json"));

        Assert.Equal(Defaults, FindSettings(SettingsBinder.Bind(file)));
    }

    private static IEnumerable<Setting> FindSettings(object section, string path = ServerOptions.SectionName) =>
        section.GetType().GetProperties().Where(property => property.CanWrite)
            .OrderBy(property => property.MetadataToken).SelectMany(property => property.GetValue(section) switch
            {
                List<TokenSection> => FindSettings(new TokenSection(), $"{path}:{property.Name}:0"),
                { } nested and not (string or ValueType) => FindSettings(nested, $"{path}:{property.Name}"),
                var value => [new Setting($"{path}:{property.Name}", property, value)],
            });

    private static string FormatSetting(Setting setting)
    {
        var member = $"P:{setting.Property.DeclaringType}.{setting.Property.Name}";
        var summary = Comments.Descendants("member").Where(comment => comment.Attribute("name")?.Value == member)
            .Elements("summary").SingleOrDefault()?.Value;
        Assert.False(string.IsNullOrWhiteSpace(summary), $"Describe the setting {setting.Path} in an XML comment.");
        var (text, computedDefault) =
            SplitDefault(string.Join(' ', summary.Trim().Split('\n', StringSplitOptions.TrimEntries)));
        var options = string.Concat(OptionsBySetting[setting.Path].Select(option => $" Option: {option}."));
        return FormatRow(
            $"`{setting.Path}`", ToMarkdown(text) + options, DescribeValues(setting.Property),
            setting.Value is null or "" ? ToMarkdown(computedDefault ?? "none") : FormatValue(setting.Value));
    }

    private static string DescribeValues(PropertyInfo property) =>
        property.GetCustomAttribute<ValidationAttribute>() switch
        {
            RangeAttribute range => FormattableString.Invariant($"{range.Minimum} to {range.Maximum}"),
            AllowedValuesAttribute allowed => string.Join(", ", allowed.Values.Select(FormatValue)),
            MinLengthAttribute minimum => $"at least {minimum.Length} characters",
            _ when property.PropertyType == typeof(bool) => "`true`, `false`",
            _ when property.PropertyType == typeof(TimeSpan?) => "duration",
            _ => property.PropertyType == typeof(string) ? "text" : "number",
        };

    private static string FormatValue(object? value) => value switch
    {
        bool flag => flag ? "`true`" : "`false`",
        TimeSpan { TotalHours: >= 1 } time => FormattableString.Invariant($"`{time.TotalHours}h`"),
        TimeSpan time => FormattableString.Invariant($"`{time.TotalSeconds}s`"),
        _ => FormattableString.Invariant($"`{value}`"),
    };

    private sealed record Setting(string Path, PropertyInfo Property, object? Value);
}
