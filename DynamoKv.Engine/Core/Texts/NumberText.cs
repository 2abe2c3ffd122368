namespace DynamoKv.Engine.Texts;

/// <summary>Formats counts, numbers and shares in the invariant culture. Logs and exports depend on them.</summary>
internal static class NumberText
{
    private static readonly string[] FormatsByDecimals = ["0", "0.#", "0.##", "0.###", "0.####", "0.#####"];

    /// <summary>Formats an integer for people, such as "12,500".</summary>
    public static string FormatInteger(long number) => number.ToString("N0", CultureInfo.InvariantCulture);

    /// <summary>Formats an integer for programs, such as "12500". Returns an empty string for null.</summary>
    public static string FormatDigits(long? number) => number?.ToString(CultureInfo.InvariantCulture) ?? "";

    /// <summary>Rounds to at most five decimals, without separators or trailing zeros, such as "1250.5".</summary>
    public static string FormatDecimal(double number, int decimals) =>
        number.ToString(FormatsByDecimals[decimals], CultureInfo.InvariantCulture);

    /// <inheritdoc cref="FormatDecimal(double, int)"/>
    public static string FormatDecimal(decimal number, int decimals) =>
        number.ToString(FormatsByDecimals[decimals], CultureInfo.InvariantCulture);

    /// <summary>Formats a share as a percentage, such as "12.5%" for 0.125.</summary>
    public static string FormatPercent(double share, int decimals) => FormatDecimal(share * 100, decimals) + "%";

    /// <summary>
    /// Formats a count with a noun that has a regular plural, such as "1 key" or "12,500 keys".
    /// <see cref="CountedNoun"/> omits the separators.
    /// </summary>
    public static string FormatCount(long count, string noun) => FormatCount(count, noun, noun + "s");

    /// <summary>Formats a count with the words that agree with it, such as "1 copy" or "12,500 copies".</summary>
    public static string FormatCount(long count, string singular, string plural) =>
        $"{FormatInteger(count)} {(count == 1 ? singular : plural)}";
}
