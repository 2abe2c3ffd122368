// Codecs for the scalar values of the scenario language: keywords, numbers and strings.
using System.Text.Json.Nodes;
using DynamoKv.Engine.Scenarios.Text;
using static DynamoKv.Engine.Simulation.ScenarioValueFormatter;

namespace DynamoKv.Engine.Scenarios.Shapes;

/// <summary>Parses and formats a scalar value. Formatted text must parse back to the same value.</summary>
internal sealed class ScalarCodec<T>(
    string typeName, string hint, Func<string, (bool IsOk, T Value)> read, Func<T, string> write, Func<JsonObject> schema) : ScenarioValueCodec<T>
{
    /// <summary>The allowed keywords, or empty if the scalar is not a keyword.</summary>
    public IReadOnlyList<string> Keywords { get; init; } = [];

    /// <summary>True for identifiers, which must be quoted if they contain characters that are easy to miss.</summary>
    public bool IsName { get; init; }

    /// <summary>A sentence that lists the accepted forms, if the hint cannot.</summary>
    public string? Advice { get; init; }

    public override string ExpectedInput => hint;

    public override string TypeName => typeName;

    public override JsonObject BuildJsonSchema() => schema();

    public override T Parse(TextNode node, ScenarioParseContext scope)
    {
        if (node is not TextNode.Scalar scalar)
        {
            return ReportUnexpectedValue(node, scope);
        }

        if (IsName && !scalar.IsQuoted && PastedCharacter.Disguising(scalar.Value) is { } pasted)
        {
            scope.AddError(node, $"The name '{scalar.Value}' contains a character that is easy to overlook. {pasted.Advice} If the character is intentional, put the name in quotes.");
            return default!;
        }

        if (read(scalar.Value) is (true, var value))
        {
            return value;
        }

        if (scalar.Value.Length > 0 && Advice is not null)
        {
            scope.ReportError(node, $"'{scalar.Value}' is not a valid {typeName}. {Advice}");
            return default!;
        }

        if (scalar.Value.Length == 0 || NearestWord.Find(scalar.Value, Keywords) is not { } suggestion)
        {
            return ReportUnexpectedValue(node, scope);
        }

        scope.ReportError(node, $"Unknown value '{scalar.Value}'. Did you mean '{suggestion}'?");
        return default!;
    }

    public override string Format(T value) => write(value);
}

/// <summary>Provides the codecs for the scalar types of the scenario language.</summary>
internal static class ScalarCodecs
{
    private const string DurationPattern = @"^-?[0-9]+(\.[0-9]+)?(us|µs|ms|s|m|h|d)$|^0$";

    private const long MaxSteps = 1_000_000_000;

    private static readonly (string Unit, decimal Microseconds)[] Units =
        [("us", 1), ("µs", 1), ("ms", 1_000), ("s", 1_000_000), ("m", 60_000_000), ("h", 3_600_000_000), ("d", 86_400_000_000)];

    public static ScenarioValueCodec<string> Text { get; } = new ScalarCodec<string>("string", "a string", text => (true, text), FormatString, () => CreateTypeSchema("string"));

    public static ScenarioValueCodec<bool> Boolean { get; } = new ScalarCodec<bool>(
        "boolean", "true or false",
        text => (MatchesKeyword(text, "true") || MatchesKeyword(text, "false"), MatchesKeyword(text, "true")),
        flag => flag ? "true" : "false", () => CreateTypeSchema("boolean"));

    public static ScenarioValueCodec<TimeSpan> Duration { get; } = CreateDurationCodec("a duration (such as 250us, 5ms, 1.5s, 2m, 1h or 7d)", isSigned: false);

    public static ScenarioValueCodec<TimeSpan> SignedDuration { get; } = CreateDurationCodec("a positive or negative duration (such as 20ms or -5s)", isSigned: true);

    /// <summary>A duration, or "never" for <see cref="TimeSpan.MaxValue"/>.</summary>
    public static ScenarioValueCodec<TimeSpan> DurationOrNever { get; } = new ScalarCodec<TimeSpan>(
        "duration or `never`", "a duration (such as 20ms), or 'never'",
        text => MatchesKeyword(text, "never") ? (true, TimeSpan.MaxValue) : ParseDuration(text, isSigned: false),
        value => value == TimeSpan.MaxValue ? "never" : FormatDuration(value),
        () => CreateAnyOfSchema(Duration.BuildJsonSchema(), new JsonObject { ["const"] = "never" }));

    /// <summary>A fraction from 0 to 1, or a percentage.</summary>
    public static ScenarioValueCodec<double> Fraction { get; } = new ScalarCodec<double>(
        "percentage", "a percentage or a fraction from 0 to 1 (such as 5% or 0.05)",
        ParseFraction, FormatNumber, () => CreateAnyOfSchema(CreateRangeSchema("number", 0, 1), CreatePatternSchema(@"^[0-9]+(\.[0-9]+)?%$")));

    /// <summary>A rate in operations per second.</summary>
    public static ScenarioValueCodec<double> Rate { get; } = new ScalarCodec<double>(
        "rate", "a rate (such as 200/s)", ParseRate, rate => $"{FormatNumber(rate)}/s",
        () => CreateAnyOfSchema(CreateTypeSchema("number"), CreatePatternSchema(@"^[0-9]+(\.[0-9]+)?/s$")));

    /// <summary>A data rate in bytes per second.</summary>
    public static ScenarioValueCodec<long> ByteRate { get; } = new ScalarCodec<long>(
        "data rate", "a data rate (such as 16Mbit/s or 2MB/s)",
        text => (ByteRateText.TryParse(text, out var rate), rate), ByteRateText.Format,
        () => CreatePatternSchema(@"^[0-9]*\.?[0-9]+ ?([kKmMgG]bit|[kKMG]?B|[KMG]iB)/s$"))
    {
        Advice = ByteRateText.Advice,
    };

    public static ScenarioValueCodec<double> Number { get; } = new ScalarCodec<double>("number", "a number", ParseNumber, FormatNumber, () => CreateTypeSchema("number"));

    public static ScenarioValueCodec<double> Percentile { get; } = new ScalarCodec<double>(
        "number 0–100", "a number from 0 to 100",
        text => ParseNumber(text) is (true, var value) ? (value is >= 0 and <= 100, value) : default, FormatNumber, () => CreateRangeSchema("number", 0, 100));

    /// <summary>A search budget, given as a number of steps or as an equivalent duration.</summary>
    public static ScenarioValueCodec<long> SearchBudget { get; } = new ScalarCodec<long>(
        $"{FormatIntegerTypeName(1, MaxSteps)} or duration", $"{DescribeIntegerRange(1, MaxSteps)}, or a duration (such as 30s)",
        text => (ParseSteps(text) is var steps && steps is >= 1 and <= MaxSteps, steps),
        steps => steps.ToString(CultureInfo.InvariantCulture),
        () => CreateAnyOfSchema(new JsonObject { ["type"] = "integer", ["minimum"] = 1, ["maximum"] = MaxSteps }, CreatePatternSchema(DurationPattern)));

    public static ScenarioValueCodec<ulong> Seed { get; } = new ScalarCodec<ulong>(
        FormatIntegerTypeName(0, null), DescribeIntegerRange(0, null), text => (ulong.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var seed), seed),
        seed => seed.ToString(CultureInfo.InvariantCulture), () => new JsonObject { ["type"] = "integer", ["minimum"] = 0 });

    public static ScenarioValueCodec<long> LongInteger(long min, long max) => new ScalarCodec<long>(
        FormatIntegerTypeName(min, max == long.MaxValue ? null : max), DescribeIntegerRange(min, max == long.MaxValue ? null : max),
        text => (long.TryParse(text, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var value) && value >= min && value <= max, value),
        value => value.ToString(CultureInfo.InvariantCulture),
        () => new JsonObject { ["type"] = "integer", ["minimum"] = min, ["maximum"] = max });

    public static ScenarioValueCodec<int> Integer(int min, int max = int.MaxValue) => new ScalarCodec<int>(
        FormatIntegerTypeName(min, max == int.MaxValue ? null : max), DescribeIntegerRange(min, max == int.MaxValue ? null : max),
        text => (int.TryParse(text, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var value) && value >= min && value <= max, value),
        FormatNumber,
        () => max == int.MaxValue ? new JsonObject { ["type"] = "integer", ["minimum"] = min } : CreateRangeSchema("integer", min, max));

    /// <summary>Creates a codec for an integer or for a keyword, which stands for a value outside the range.</summary>
    public static ScenarioValueCodec<int> IntegerOrKeyword(int min, int max, string keyword, int keywordValue) =>
        new ScalarCodec<int>(
            $"{FormatIntegerTypeName(min, max)} or `{keyword}`", $"{DescribeIntegerRange(min, max)}, or '{keyword}'",
            text => MatchesKeyword(text, keyword) ? (true, keywordValue)
                : (int.TryParse(text, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var value)
                    && value >= min && value <= max, value),
            value => value == keywordValue ? keyword : FormatNumber(value),
            () => CreateAnyOfSchema(CreateRangeSchema("integer", min, max), new JsonObject { ["const"] = keyword }));

    public static ScenarioValueCodec<T> Choice<T>(params (string Word, T Value)[] keywords) =>
        NamedChoice(string.Join(", ", keywords.Select(word => $"`{word.Word}`")), keywords);

    /// <summary>Creates a codec for a set of keywords that is documented once, under the given type name.</summary>
    public static ScenarioValueCodec<T> NamedChoice<T>(string typeName, (string Word, T Value)[] keywords) => new ScalarCodec<T>(
        typeName, FormatAlternatives([.. keywords.Select(word => $"'{word.Word}'")]),
        text => Array.Find(keywords, word => MatchesKeyword(text, word.Word)) is { Word: not null } found ? (true, found.Value) : (false, default!),
        value => Array.Find(keywords, word => Equals(word.Value, value)).Word ?? throw new InvalidOperationException($"The value '{value}' has no keyword in the scenario language."),
        () => new JsonObject { ["enum"] = new JsonArray([.. keywords.SelectMany(word => GetJsonForms(word.Word))]) })
    {
        Keywords = [.. keywords.Select(word => word.Word)],
    };

    public static ScenarioValueCodec<T> CustomString<T>(string typeName, string hint, Func<string, (bool IsOk, T Value)> read, Func<T, string> write, bool isName = false) =>
        new ScalarCodec<T>(typeName, hint, read, write, () => CreateTypeSchema("string")) { IsName = isName };

    /// <summary>Compares text with a keyword, ignoring case.</summary>
    public static bool MatchesKeyword(string text, string word) => string.Equals(text, word, StringComparison.OrdinalIgnoreCase);

    public static JsonObject CreateTypeSchema(string type) => new() { ["type"] = type };

    public static JsonObject CreateAnyOfSchema(params JsonObject[] schemas) => new() { ["anyOf"] = new JsonArray([.. schemas]) };

    private static string FormatAlternatives(string[] values) =>
        values.Length == 1 ? values[0] : $"{string.Join(", ", values[..^1])} or {values[^1]}";

    private static string FormatIntegerTypeName(long min, long? max) =>
        min == max ? $"`{min}`"
        : max is null ? $"integer ≥{min}"
        : string.Create(CultureInfo.InvariantCulture, $"integer {min:N0}–{max:N0}");

    private static string DescribeIntegerRange(long min, long? max) =>
        min == max ? $"the number {min}"
        : max is null ? $"an integer of at least {min}"
        : string.Create(CultureInfo.InvariantCulture, $"an integer from {min:N0} to {max:N0}");

    private static JsonObject CreatePatternSchema(string pattern) => new() { ["type"] = "string", ["pattern"] = pattern };

    private static JsonObject CreateRangeSchema(string type, int min, int max) =>
        new() { ["type"] = type, ["minimum"] = min, ["maximum"] = max };

    private static ScalarCodec<TimeSpan> CreateDurationCodec(string hint, bool isSigned) => new(
        "duration", hint, text => ParseDuration(text, isSigned), FormatDuration,
        () => CreateAnyOfSchema(CreatePatternSchema(DurationPattern), new JsonObject { ["const"] = 0 }));

    /// <summary>Parses a positive or negative duration outside a file. Returns null if it is invalid.</summary>
    public static TimeSpan? TryParseDuration(string text) =>
        ParseDuration(text, isSigned: true) is (true, var duration) ? duration : null;

    private static (bool, TimeSpan) ParseDuration(string text, bool isSigned)
    {
        if (text == "0")
        {
            return (true, TimeSpan.Zero);
        }

        foreach (var (unit, microseconds) in Units)
        {
            if (text.EndsWith(unit, StringComparison.Ordinal) && text.Length > unit.Length && char.IsAsciiDigit(text[^(unit.Length + 1)])
                && decimal.TryParse(text.AsSpan(0, text.Length - unit.Length), NumberStyles.AllowLeadingSign | NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var value))
            {
                var isValid = (isSigned || value >= 0) && Math.Abs(value) <= (decimal)TimeSpan.FromDays(3650).TotalMicroseconds / microseconds;
                return (isValid, isValid ? TimeSpan.FromTicks((long)decimal.Round(value * microseconds * TimeSpan.TicksPerMicrosecond)) : default);
            }
        }

        return (false, default);
    }

    // Assume one million steps per second, which is one step per microsecond.
    private static long ParseSteps(string text) =>
        long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var steps) ? steps
        : ParseDuration(text, isSigned: false) is (true, var time) ? time.Ticks / TimeSpan.TicksPerMicrosecond
        : 0;

    private static (bool, double) ParseFraction(string text)
    {
        var (isOk, value) = text.EndsWith('%') ? ParseNumber(text[..^1]) is (true, var percent) ? (true, percent / 100) : (false, 0) : ParseNumber(text);
        return (isOk && value is >= 0 and <= 1, value);
    }

    private static (bool, double) ParseRate(string text) => ParseNumber(text.EndsWith("/s", StringComparison.Ordinal) ? text[..^2] : text);

    private static (bool, double) ParseNumber(string text) =>
        (double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out var value) && double.IsFinite(value), value);

    // An editor reads an unquoted keyword such as 3 as a number.
    private static JsonNode[] GetJsonForms(string keyword) =>
        int.TryParse(keyword, CultureInfo.InvariantCulture, out var number) ? [number, keyword] : [keyword];
}
