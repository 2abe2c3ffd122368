namespace DynamoKv.Engine.Testing.Search;

/// <summary>Shortens the values of a story so that each shows where it differs from the most similar other value.</summary>
internal sealed class ValueExcerpts(IEnumerable<ReadOnlyMemory<byte>> values)
{
    private const int HeadLength = 20, LeadLength = 15;

    private readonly List<string> _sorted =
        [.. values.Select(value => Encoding.UTF8.GetString(value.Span)).Distinct().Order(StringComparer.Ordinal)];

    /// <summary>Omits the middle of a text if its first difference would otherwise be cut off.</summary>
    public string Focus(string text, int maxLength)
    {
        var index = _sorted.BinarySearch(text, StringComparer.Ordinal);
        var common = index < 0 ? 0 : Math.Max(CountCommon(text, index - 1), CountCommon(text, index + 1));
        return text.Length <= maxLength || common < maxLength - LeadLength
            ? text
            : $"{text[..HeadLength]}...{text[(common - LeadLength)..]}";
    }

    private int CountCommon(string text, int index) => text.AsSpan().CommonPrefixLength(_sorted.ElementAtOrDefault(index));
}
