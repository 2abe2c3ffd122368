using System.ComponentModel.DataAnnotations;
using System.Reflection;
using DynamoKv.Engine.Scenarios.Shapes;
using DynamoKv.Web.Hosting.Security;

namespace DynamoKv.Web.Hosting.Configuration;

/// <summary>
/// Binds and validates <see cref="DynamoKvSettings"/>. Values are validated before they reach the framework's binder,
/// which would accept hexadecimal numbers, reject empty values, and stop at the first error.
/// </summary>
internal static class SettingsBinder
{
    private const string RootSection = ServerOptions.SectionName;
    private static readonly CultureInfo Invariant = CultureInfo.InvariantCulture;

    private static readonly Lazy<HashSet<string>> DeclaredPaths = new(() =>
        GetDeclaredSettings(new DynamoKvSettings(), new ConfigurationBuilder().Build().GetSection(RootSection))
            .Select(setting => setting.Path).ToHashSet(StringComparer.OrdinalIgnoreCase));

    /// <exception cref="SettingException">Settings are invalid or unknown. The message lists one per line.</exception>
    public static DynamoKvSettings Bind(IConfiguration configuration)
    {
        var settings = new DynamoKvSettings();
        var declared = GetDeclaredSettings(settings, configuration.GetSection(RootSection)).ToList();
        var values = declared.Where(setting => setting.Value is not null)
            .ToDictionary(setting => setting.Path, string? (setting) => Convert.ToString(setting.Value, Invariant));
        new ConfigurationBuilder().AddInMemoryCollection(values).Build().Bind(RootSection, settings);
        string[] known = [.. declared.Select(setting => setting.Path).Order(StringComparer.OrdinalIgnoreCase)];
        var errors = declared.Select(setting => setting.Validate(settings.GetDependentRange(setting.Path)))
            .OfType<string>().Concat(FindUnknownSettings(configuration, known)).ToList();
        return errors is [] ? settings : throw new SettingException(string.Join(Environment.NewLine, errors));
    }

    /// <summary>Returns the configured index of each bound token. The bound list has no gaps.</summary>
    public static IEnumerable<int> GetTokenIndexes(IConfiguration configuration) =>
        Enumerable.Range(0, AccessTokens.MaxTokens).Where(index => configuration
            .GetSection($"{RootSection}:Security:Tokens:{index}").GetChildren()
            .Any(setting => !string.IsNullOrEmpty(setting.Value)));

    /// <summary>Returns whether a setting exists. Of the access tokens, only index 0 counts.</summary>
    public static bool IsDeclared(string path) => DeclaredPaths.Value.Contains(path);

    public static string FormatInvalidValue(string path, string text, string expected) =>
        $"Invalid value '{text}' for the setting {path}. Expected {expected}.";

    private static IEnumerable<DeclaredSetting> GetDeclaredSettings(object defaults, IConfigurationSection section) =>
        defaults.GetType().GetProperties().Where(property => property.CanWrite).SelectMany(property =>
            property.GetValue(defaults) switch
            {
                List<TokenSection> => GetTokenSettings(section.GetSection(property.Name)),
                { } nested and not (string or ValueType) => GetDeclaredSettings(nested, section.GetSection(property.Name)),
                var value => [new DeclaredSetting(section.GetSection(property.Name), property, value)],
            });

    // Indexes can have gaps, because revoking a token removes its settings. Index 0 is always offered as a suggestion.
    private static IEnumerable<DeclaredSetting> GetTokenSettings(IConfigurationSection list) =>
        Enumerable.Range(0, AccessTokens.MaxTokens).Select(index => list.GetSection($"{index}"))
            .Where(entry => entry.Key == "0" || entry.Exists())
            .SelectMany(entry => GetDeclaredSettings(new TokenSection(), entry));

    private static IEnumerable<string> FindUnknownSettings(IConfiguration configuration, string[] known)
    {
        // Some configuration sources list a section itself as a key with an empty value.
        var unknown = configuration.GetSection(RootSection).AsEnumerable().Where(entry => entry.Value is not null
            && !known.Any(path => path.Equals(entry.Key, StringComparison.OrdinalIgnoreCase)
                || (entry.Value == "" && path.StartsWith(entry.Key + ":", StringComparison.OrdinalIgnoreCase))));
        return unknown.Select(entry => $"Unknown setting {entry.Key}. {FormatSuggestion(entry.Key, known)}").Concat(
            configuration.GetChildren().Where(other => other.GetChildren().Any() && ServerOptions.IsMisspelledSection(other.Key))
                .Select(other => $"Unknown configuration section '{other.Key}'. Did you mean '{RootSection}'?"));
    }

    // Prefer a setting with the same name in another section. Ignore the common "DynamoKv:" prefix when measuring
    // similarity.
    private static string FormatSuggestion(string path, string[] known)
    {
        var name = ":" + ConfigurationPath.GetSectionKey(path);
        var sameName = Array.FindAll(known, other => other.EndsWith(name, StringComparison.OrdinalIgnoreCase));
        var candidates = (sameName is [] ? known : sameName).Select(other => other[(RootSection.Length + 1)..]);
        var nearest = SpellingSuggestions.FindClosest(path[Math.Min(path.Length, RootSection.Length + 1)..], candidates);
        string[] suggestions = nearest is [] ? sameName : [.. nearest.Select(other => $"{RootSection}:{other}")];
        return suggestions is []
            ? $"Available settings: {string.Join(", ", known)}."
            : $"Did you mean {string.Join(" or ", suggestions)}?";
    }

    /// <summary>Checks a configured value against the type and attributes of the property that declares it.</summary>
    private sealed class DeclaredSetting(IConfigurationSection entry, PropertyInfo property, object? defaultValue)
    {
        private readonly string? _text = entry.Value is { Length: > 0 } text ? text.Trim() : null;
        private readonly Type _type = Nullable.GetUnderlyingType(property.PropertyType) ?? property.PropertyType;

        public string Path => entry.Path;

        /// <summary>The parsed value, or null if it is absent, empty or malformed.</summary>
        public object? Value => Type.GetTypeCode(_type) switch
        {
            TypeCode.Int32 => int.TryParse(_text, Invariant, out var n) ? n : null,
            TypeCode.Int64 => long.TryParse(_text, Invariant, out var n) ? n : null,
            TypeCode.Double => double.TryParse(_text, NumberStyles.Float, Invariant, out var n) ? n : null,
            _ when _type == typeof(TimeSpan) =>
                ScalarCodecs.TryParseDuration(_text ?? "") is { TotalMilliseconds: >= 100, TotalDays: <= 40 } time ? time : null,
            _ => Choices is null ? _text : Choices.Find(one => one.Equals(_text, StringComparison.OrdinalIgnoreCase)),
        };

        private List<string>? Choices => defaultValue is bool flag
            ? flag ? ["true", "false"] : ["false", "true"]
            : property.GetCustomAttribute<AllowedValuesAttribute>()?.Values.Cast<string>().ToList();

        /// <summary>Returns an error message, or null if the value is valid or not set.</summary>
        public string? Validate(RangeAttribute? dependentRange)
        {
            var kind = _type == typeof(double) ? "a number" : "an integer";
            var range = dependentRange ?? property.GetCustomAttribute<RangeAttribute>();
            if (property.GetCustomAttribute<MinLengthAttribute>() is { } secret && !secret.IsValid(_text))
            {
                return $"The setting {Path} is too short. It must be at least {secret.Length} characters long.";
            }

            return _text is null || (Value is not null && range?.IsValid(Value) != false) ? null
                : FormatInvalidValue(Path, _text, Choices is not null ? $"one of: {string.Join(", ", Choices)}"
                    : _type == typeof(TimeSpan) ? "a duration from 100ms to 40d, such as 30s, 10m, 24h or 7d"
                    : $"{kind} from {range?.Minimum} to {range?.Maximum}");
        }
    }
}
