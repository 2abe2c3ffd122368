using System.Text.Json;
using DynamoKv.Client.Mergeable;

namespace DynamoKv.Engine.Testing.Search;

/// <summary>Shortens the values of a story so that each shows where it differs from the most similar other value.</summary>
internal sealed class ValueExcerpts(IEnumerable<ReadOnlyMemory<byte>> values)
{
    private const int HeadLength = 20, LeadLength = 15;

    private readonly List<string> _sorted =
        [.. values.Select(ToText).Distinct().Order(StringComparer.Ordinal)];

    /// <summary>Describes a mergeable value without its actors, such as "counter 780". Null for other values.</summary>
    public static string? DescribeMergeable(ReadOnlyMemory<byte> value)
    {
        try
        {
            using var json = value.Span.StartsWith("{\"type\":"u8) ? JsonDocument.Parse(value) : null;
            return json?.RootElement.GetProperty("type").ToString() switch
            {
                "pn-counter/1" => FormattableString.Invariant($"counter {PnCounter.FromJson(new(value)).Value}"),
                "or-set/1" => $"set {{{string.Join(", ", ObservedRemoveSet.FromJson(new(value)).Elements)}}}",
                "lww-register/1" when json!.RootElement.TryGetProperty("value", out var held) =>
                    $"register {held.GetRawText()}",
                _ => null,
            };
        }
        catch (Exception error)
            when (error is JsonException or InvalidDataException or InvalidOperationException or OverflowException)
        {
            return null;
        }
    }

    /// <summary>Omits the middle of a text if its first difference would otherwise be cut off.</summary>
    public string Focus(string text, int maxLength)
    {
        var index = _sorted.BinarySearch(text, StringComparer.Ordinal);
        var common = index < 0 ? 0 : Math.Max(CountCommon(text, index - 1), CountCommon(text, index + 1));
        return text.Length <= maxLength || common < maxLength - LeadLength
            ? text
            : $"{text[..HeadLength]}...{text[(common - LeadLength)..]}";
    }

    public static string ToText(ReadOnlyMemory<byte> value) =>
        DescribeMergeable(value) ?? Encoding.UTF8.GetString(value.Span);

    private int CountCommon(string text, int index) => text.AsSpan().CommonPrefixLength(_sorted.ElementAtOrDefault(index));
}
