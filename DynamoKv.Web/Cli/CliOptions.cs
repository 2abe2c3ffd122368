using System.CommandLine;
using DynamoKv.Engine.Scenarios.Shapes;
using DynamoKv.Web.Hosting.Configuration;

namespace DynamoKv.Web.Cli;

/// <summary>Creates command-line options. If an option is repeated, the last value is used, with a warning.</summary>
internal static class CliOptions
{
    // Longer numbers could overflow while they are converted to microseconds.
    private const int MaxDurationLength = 16;

    public static Option<bool> CreateFlag(string name, string description) =>
        new(name) { Description = description, Arity = ArgumentArity.Zero };

    public static Option<string> CreateString(string name, string valueName, string description) =>
        Create(name, valueName, description, text => text);

    public static Option<int?> CreatePositiveInteger(string name, int max, string description) =>
        Create<int?>(name, "n", description, text => ParseInteger(name, text, 1, max));

    public static Option<ulong?> CreateSeed(string description) => Create<ulong?>("--seed", "n", description, text =>
        ulong.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var seed)
            ? seed
            : throw CreateInvalidValueError("--seed", text, "a non-negative integer"));

    /// <summary>
    /// Creates an option that accepts one of a fixed set of values, which shell completion also offers.
    /// </summary>
    /// <param name="expected">Describes the valid values in an error message. If null, all values are listed.</param>
    public static Option<string> CreateChoice(string name, string[] values, string description, string? expected = null) =>
        Create(name, string.Join('|', values), description, text => values.Contains(text)
            ? text
            : throw CreateInvalidValueError(name, text, expected ?? $"one of: {string.Join(", ", values)}"))
        .WithCompletions(() => values);

    /// <summary>The parse function must throw a <see cref="SettingException"/> for an invalid value.</summary>
    public static Option<T> Create<T>(string name, string valueName, string description, Func<string, T> parse) =>
        new(name)
        {
            Description = description,
            HelpName = valueName,
            Arity = ArgumentArity.ExactlyOne,
            // Allows the option to be repeated. Each occurrence still takes one value.
            AllowMultipleArgumentsPerToken = true,
            CustomParser = result =>
            {
                try
                {
                    return result.Tokens.Select(token => parse(token.Value)).ToList()[^1];
                }
                catch (SettingException invalid)
                {
                    // The parser must not throw, because shell completion parses incomplete values.
                    result.AddError(invalid.Message);
                    return default;
                }
            },
        };

    public static TOption WithCompletions<TOption>(this TOption option, Func<IEnumerable<string>> values)
        where TOption : Option
    {
        option.CompletionSources.Add(_ => values());
        return option;
    }

    /// <summary>Parses the value of an option as an integer in an inclusive range.</summary>
    public static int ParseInteger(string name, string text, int min, int max) =>
        int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var value)
        && value >= min && value <= max
            ? value
            : throw CreateInvalidValueError(name, text, $"an integer from {min} to {max}");

    /// <summary>Parses a number of seconds, or a duration as in a scenario file. Returns null if invalid.</summary>
    public static TimeSpan? ParsePositiveDuration(string text) =>
        text.Length <= MaxDurationLength
        && ScalarCodecs.TryParseDuration(text is [.., >= '0' and <= '9'] ? text + "s" : text) is { Ticks: > 0 } duration
            ? duration
            : null;

    public static SettingException CreateInvalidValueError(string name, string text, string expected) =>
        new($"Invalid value '{text}' for {name}. Expected {expected}.");
}
