using DynamoKv.Engine.Scenarios.Shapes;
using DynamoKv.Engine.Scenarios.Text;

namespace DynamoKv.Engine.Challenges;

/// <summary>Defines the "fix_it" section of a challenge file.</summary>
internal static class FixItGrammar
{
    public const int MaxRuns = 200;

    public const int MaxSettings = 20;

    private static readonly MappingFieldFactory<FixIt> Fields = new(new FixIt());
    private static readonly MappingFieldFactory<FixItSetting> SettingFields = new(new FixItSetting());
    private static readonly MappingFieldFactory<FixItRequirement> RequirementFields = new(new("", ""));

    private static readonly MappingCodec<FixItSetting> Setting = new(
        "fix_it.settings", "A field that the player may change.", SettingFields.Defaults,
        SettingFields.Define("id", "Name in an answer.", ScalarCodecs.Text,
            x => x.Id, (x, v) => x with { Id = v }, isRequired: true),
        SettingFields.Define("title", "Label on the page.", ScalarCodecs.Text,
            x => x.Title, (x, v) => x with { Title = v }, isRequired: true),
        SettingFields.Define("path", "Path of the scenario field.", ScalarCodecs.Text,
            x => x.Path, (x, v) => x with { Path = v }, isRequired: true),
        SettingFields.Define("choices", "Values, as a list or by name.", new RawNodeCodec(),
            _ => null!, WithChoices, isRequired: true),
        SettingFields.Define("start", "The choice that the player starts with.", ScalarCodecs.Text,
            x => x.Start, (x, v) => x with { Start = v }, isRequired: true))
    {
        Validator = setting =>
            setting.Choices.Length < 2 || setting.Choices.Distinct().Count() < setting.Choices.Length
                ? "'choices' must be a list or a mapping with at least two choices, which must all be different."
            : !setting.Choices.Contains(setting.Start) ? "'start' must be one of the 'choices'."
            : null,
    };

    private static readonly ListCodec<FixItRequirement> Requirements = new(new MappingCodec<FixItRequirement>(
        "fix_it.guarantees", "A guarantee or a budget.", RequirementFields.Defaults,
        RequirementFields.Define("text", "The requirement as a sentence.", ScalarCodecs.Text,
            x => x.Text, (x, v) => x with { Text = v }, isRequired: true),
        RequirementFields.Define("assertion", "ID of the scenario assertion that checks it.", ScalarCodecs.Text,
            x => x.Assertion, (x, v) => x with { Assertion = v }, isRequired: true)));

    private static readonly MappingCodec<FixIt> Section = new(
        "fix_it", "Rules of a Fix it challenge.", Fields.Defaults,
        Fields.Define("settings", "Fields that the player may change.", new ListCodec<FixItSetting>(Setting),
            x => x.Settings, (x, v) => x with { Settings = v }, isRequired: true),
        Fields.Define("guarantees", "Assertions that must hold in every run of the hunt.", Requirements,
            x => x.Guarantees, (x, v) => x with { Guarantees = v }, isRequired: true),
        Fields.Define("budgets", "Assertions that must hold in the scenario as written.", Requirements,
            x => x.Budgets, (x, v) => x with { Budgets = v }),
        Fields.Define("runs", "Number of runs in the hunt for each guarantee.", ScalarCodecs.Integer(1, MaxRuns),
            x => x.Runs, (x, v) => x with { Runs = v }),
        Fields.Define("par", "Smallest known number of settings to change.", ScalarCodecs.Integer(1, MaxSettings),
            x => x.Par, (x, v) => x with { Par = v }),
        Fields.Define("solution", "The choices of the par solution.", ChallengeAnswer.Codec,
            x => new() { Settings = x.Solution }, (x, v) => x with { Solution = v.Settings }))
    {
        Validator = rules =>
            rules.Settings.Length is 0 or > MaxSettings
                || rules.Settings.DistinctBy(setting => setting.Id).Count() < rules.Settings.Length
                ? $"'settings' must list 1 to {MaxSettings} settings with different IDs."
            : rules.Guarantees.IsEmpty ? "'guarantees' must list at least one guarantee."
            : ChallengeGrammar.FindParProblem(rules.Par, rules.CountChanges(rules.Solution)),
    };

    public static ScenarioValueCodec<FixIt> Rules { get; } = new ConvertingCodec<FixIt, FixIt>(
        Section, rules => rules with { Par = Math.Max(rules.Par, rules.CountChanges(rules.Solution)) }, _ => "");

    private static FixItSetting WithChoices(FixItSetting setting, TextNode choices) => choices switch
    {
        TextNode.Sequence list => setting with
        {
            Choices =
                [.. list.Items.Select(item => (item as TextNode.Scalar)?.Value ?? YamlFlowFormatter.Format(item))],
            Values = list.Items,
        },
        TextNode.Mapping named => setting with
        {
            Choices = [.. named.Entries.Select(entry => entry.Name.Value)],
            Values = [.. named.Entries.Select(entry => entry.Value)],
        },
        _ => setting,
    };
}
