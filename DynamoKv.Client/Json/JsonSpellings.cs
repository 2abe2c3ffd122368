using System.Text.Json;
using System.Text.Json.Serialization.Metadata;

namespace DynamoKv.Client.Json;

/// <summary>Tells another spelling of a value from another value that a type reads the same.</summary>
/// <remarks>
/// Only the built-in converters decide what a spelling is. An application's converter or setter can map many values to
/// one, as when it reads every new name of an enum as <c>Unknown</c>.
/// </remarks>
internal static class JsonSpellings
{
    /// <summary>Returns the stored value in a standard spelling, or null if it is a spelling of its baseline.</summary>
    /// <param name="type">The contract that reads the value, if it is known.</param>
    public static JsonElement? FindHiddenValue(StoredJson value, JsonTypeInfo? type)
    {
        var (stored, baseline) = (value.StoredOrBaseline, value.Baseline);
        if (JsonElement.DeepEquals(stored, baseline))
        {
            return null;
        }

        if (type is null || stored.ValueKind is JsonValueKind.Object or JsonValueKind.Array)
        {
            return stored;
        }

        var valueType = Nullable.GetUnderlyingType(type.Type) ?? type.Type;
        var (standard, isBaseline) = valueType.IsEnum
            ? StandardizeEnum(stored, baseline, type, valueType)
            : Standardize(stored, baseline, type, valueType);
        return isBaseline ? null : standard;
    }

    private static (JsonElement Standard, bool IsBaseline) StandardizeEnum(
        JsonElement stored, JsonElement baseline, JsonTypeInfo type, Type valueType)
    {
        var value = IsBuiltIn(type) ? TryRead(stored, type) : null;
        if (value is null && !Enum.TryParse(valueType, stored.ToString(), ignoreCase: true, out value))
        {
            // A naming policy gives a member a name that the enum itself does not know.
            return (stored, string.Equals(stored.ToString(), baseline.ToString(), StringComparison.OrdinalIgnoreCase));
        }

        return (JsonElement.Parse(Enum.Format(valueType, value, "D")), value.Equals(TryRead(baseline, type)));
    }

    private static (JsonElement Standard, bool IsBaseline) Standardize(
        JsonElement stored, JsonElement baseline, JsonTypeInfo type, Type valueType)
    {
        // If the application has its own converter for a framework type, the web defaults have the built-in one.
        foreach (var builtIn in new[] { type, FindWebContract(valueType) }.OfType<JsonTypeInfo>().Where(IsBuiltIn))
        {
            if (TryRead(stored, builtIn) is { } value && KeepsDigits(stored, value))
            {
                var read = TryRead(baseline, type) ?? TryRead(baseline, builtIn);
                return TryWrite(value, builtIn) is { } standard
                    ? (standard, TryWrite(read, builtIn) is { } other && JsonElement.DeepEquals(standard, other))
                    : (stored, false);
            }
        }

        return (stored, false);
    }

    // 0.10000000000000001 is the double 0.1 printed with 17 digits, but no double prints as 9007199254740993.
    private static bool KeepsDigits(JsonElement stored, object value)
    {
        if (value is not (double or float or Half or decimal))
        {
            return true;
        }

        var digits = GetSignificantDigits(stored.ToString());
        var format = string.Create(CultureInfo.InvariantCulture, $"E{Math.Max(digits.Length - 1, 0)}");
        return digits == GetSignificantDigits(((IFormattable)value).ToString(format, CultureInfo.InvariantCulture));
    }

    private static string GetSignificantDigits(string number) =>
        string.Concat(number.Split('e', 'E')[0].Where(char.IsAsciiDigit)).Trim('0');

    // The converter of a nullable type wraps another one, which may be the application's.
    private static bool IsBuiltIn(JsonTypeInfo type) => Nullable.GetUnderlyingType(type.Type) is null
        && type.Converter.GetType().Assembly is var assembly
        && (assembly == typeof(JsonSerializer).Assembly || assembly == typeof(JsonSpellings).Assembly);

    private static JsonTypeInfo? FindWebContract(Type type) =>
        JsonSerializer.IsReflectionEnabledByDefault && type.Assembly == typeof(object).Assembly
            ? Try(() => JsonSerializerOptions.Web.GetTypeInfo(type))
            : null;

    // A property's [JsonNumberHandling] can allow a quoted number, which the contract of its type rejects.
    private static object? TryRead(JsonElement json, JsonTypeInfo type) => Try(() => json.Deserialize(type))
        ?? (json.ValueKind == JsonValueKind.String && IsBuiltIn(type)
            ? Try(() => JsonSerializer.Deserialize(json.ToString(), type))
            : null);

    private static JsonElement? TryWrite(object? value, JsonTypeInfo type) =>
        value is null ? null : Try<JsonElement?>(() => JsonSerializer.SerializeToElement(value, type));

    private static TResult? Try<TResult>(Func<TResult?> convert)
    {
        try
        {
            return convert();
        }
        catch (Exception error) when (JsonReadBack.IsReadFailure(error))
        {
            return default;
        }
    }
}
