using System.Buffers;
using static System.FormattableString;

namespace DynamoKv.Engine.Texts;

/// <summary>Parses and formats a data rate, such as "16Mbit/s" or "2MB/s".</summary>
internal static class ByteRateText
{
    private const long MinBytesPerSecond = 1_000;
    private const long MaxBytesPerSecond = 125_000_000_000;

    private static readonly SearchValues<char> NumberCharacters = SearchValues.Create("0123456789.");

    /// <summary>A sentence that lists the accepted forms.</summary>
    public static string Advice =>
        "Write a rate from 8kbit/s to 1000Gbit/s, in bits (kbit/s, Mbit/s, Gbit/s) or in bytes (kB/s, MB/s, GB/s, "
        + "KiB/s, MiB/s, GiB/s), such as 16Mbit/s or 2MB/s.";

    /// <summary>Parses a rate. A bare number, "Mb/s" and "Mbps" are refused, because people mean either unit.</summary>
    public static bool TryParse(string text, out long bytesPerSecond)
    {
        bytesPerSecond = 0;
        var trimmed = text.AsSpan().Trim();
        var unitStart = trimmed.IndexOfAnyExcept(NumberCharacters);
        if (unitStart <= 0
            || GetBytes(trimmed[unitStart..].TrimStart()) is not { } unit
            || !decimal.TryParse(
                trimmed[..unitStart], NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var number)
            || number > MaxBytesPerSecond
            || number * unit is < MinBytesPerSecond or > MaxBytesPerSecond)
        {
            return false;
        }

        bytesPerSecond = (long)Math.Round(number * unit);
        return true;
    }

    /// <summary>Formats a rate in bits per second, without rounding, so that parsing returns the same rate.</summary>
    public static string Format(long bytesPerSecond) => (bytesPerSecond * 8m) switch
    {
        >= 1_000_000_000 and var bits => Invariant($"{bits / 1_000_000_000:0.#########}Gbit/s"),
        >= 1_000_000 and var bits => Invariant($"{bits / 1_000_000:0.######}Mbit/s"),
        var bits => Invariant($"{bits / 1_000:0.###}kbit/s"),
    };

    private static long? GetBytes(ReadOnlySpan<char> unit) => unit switch
    {
        "kbit/s" or "Kbit/s" => 125,
        "Mbit/s" or "mbit/s" => 125_000,
        "Gbit/s" or "gbit/s" => 125_000_000,
        "B/s" => 1,
        "kB/s" or "KB/s" => 1_000,
        "MB/s" => 1_000_000,
        "GB/s" => 1_000_000_000,
        "KiB/s" => 1L << 10,
        "MiB/s" => 1L << 20,
        "GiB/s" => 1L << 30,
        _ => null,
    };
}
