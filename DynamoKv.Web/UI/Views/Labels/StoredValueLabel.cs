namespace DynamoKv.Web.UI.Views.Labels;

/// <summary>A version of the selected key that a node stores, shown as a value label on the node.</summary>
/// <param name="Text">The value as text, truncated only if it is very long.</param>
public sealed record StoredValueLabel(Dot Dot, string Text)
{
    public const int MaxLabelLength = 10;

    /// <summary>True if any node stores a version that supersedes this version.</summary>
    public bool IsOutdated { get; init; }

    public bool IsDeleted { get; init; }

    /// <summary>True if the version is only in the node's memory and would be lost in a crash.</summary>
    public bool IsInMemory { get; init; }

    /// <summary>The intended replica if this version is a hint, or null if it is the node's own data.</summary>
    public NodeId? HintTarget { get; init; }

    /// <summary>The length of the prefix that all siblings share, which the label omits.</summary>
    public int CommonPrefixLength { get; init; }

    public string DistinctText => CommonPrefixLength == 0 ? Text : "…" + Text[CommonPrefixLength..];

    /// <summary>The full value with its annotations, such as "milk (old)" or "honey (hint for C)".</summary>
    public string Description
    {
        get
        {
            var text = HintTarget is { } target ? TextTemplate.Format(RingText.ValueLabelHintDescription, Text, target)
                : Text;
            text = IsOutdated ? TextTemplate.Format(RingText.ValueLabelStale, text) : text;
            return IsInMemory ? TextTemplate.Format(RingText.ValueLabelInMemory, text) : text;
        }
    }

    public static StoredValueLabel FromVersion(Sibling version, Instant now)
    {
        var text = version.IsTombstone ? RingText.ValueLabelDeleted
            : version.IsExpiredAt(now) ? RingText.ValueLabelExpired
            : ClientResponseFormatter.FormatValue(version);
        return new StoredValueLabel(version.Dot, text) { IsDeleted = version.IsDeletedAt(now) };
    }

    /// <summary>Truncates text to a maximum number of characters, ending with "…" if any are removed.</summary>
    public static string Truncate(string text, int maxLength)
    {
        var elements = StringInfo.GetTextElementEnumerator(text);
        var (count, end) = (0, 0); // end is the index where the ellipsis goes.
        while (elements.MoveNext())
        {
            count++;
            end = count == maxLength ? elements.ElementIndex : end;
            if (count > maxLength)
            {
                return text[..end] + "…";
            }
        }

        return text;
    }
}
