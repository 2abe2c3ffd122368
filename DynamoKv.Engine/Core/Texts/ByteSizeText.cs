namespace DynamoKv.Engine.Texts;

/// <summary>Formats sizes and data rates for sentences, in decimal units with up to three digits.</summary>
internal static class ByteSizeText
{
    public static string Format(double bytes) => Scale(bytes, "bytes", "KB", "MB", "GB");

    public static string FormatRate(double bytesPerSecond) =>
        Scale(bytesPerSecond * 8, "bit/s", "kbit/s", "Mbit/s", "Gbit/s");

    private static string Scale(double amount, params ReadOnlySpan<string> units)
    {
        for (; amount >= 999.5 && units.Length > 1; units = units[1..])
        {
            amount /= 1_000;
        }

        return $"{amount.ToString(amount < 100 ? "0.#" : "N0", CultureInfo.InvariantCulture)} {units[0]}";
    }
}
