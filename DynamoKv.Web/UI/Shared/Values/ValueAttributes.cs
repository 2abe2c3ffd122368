namespace DynamoKv.Web.UI.Shared.Values;

/// <summary>The parts of a version that an edit keeps: its content type, expiration and metadata.</summary>
internal sealed record ValueAttributes(string ContentType, Instant? ExpiresAt, string Metadata)
{
    public static ValueAttributes PlainText { get; } = new(WriteContent.TextContentType, null, "");

    public static ValueAttributes Of(Sibling version) =>
        new(version.ContentType, version.ExpiresAt, ImportOrigin.RemoveFrom(version.Metadata));

    /// <summary>Returns the attributes of the last value written, or of plain text if there is no value.</summary>
    public static ValueAttributes OfLatest(IEnumerable<Sibling> versions) =>
        FindLatest(versions) is { } latest ? Of(latest) : PlainText;

    public static Sibling? FindLatest(IEnumerable<Sibling> versions) =>
        versions.Where(version => !version.IsTombstone).MaxBy(version => version.WrittenAt);

    /// <summary>Creates a write that expires at the same time. After that time, the write does not expire.</summary>
    public WriteContent CreateContent(ReadOnlyMemory<byte> value, Instant now) => new(value, ContentType)
    {
        Metadata = Metadata,
        TimeToLive = ExpiresAt is { } end && end > now
            ? TimeSpan.FromTicks(Math.Min((end - now).Ticks, WriteContent.MaxTimeToLive.Ticks))
            : null,
    };

    /// <summary>Creates a write for a form without a type field. Text that does not fit the type is plain.</summary>
    public WriteContent CreateTextContent(string text, Instant now)
    {
        var fitsType = TextMediaTypes.IsText(ContentType) && FindTextProblem(text) is null;
        var attributes = fitsType ? this : PlainText with { ExpiresAt = ExpiresAt };
        return attributes.CreateContent(Encoding.UTF8.GetBytes(text), now);
    }

    /// <summary>Returns the reason that the content type would mislabel the text in UTF-8, or null.</summary>
    public string? FindTextProblem(string text)
    {
        if (TextMediaTypes.IsJson(ContentType) && JsonValueText.FindErrorLine(text) is { } line)
        {
            return TextTemplate.Format(ValueText.InvalidJson, line);
        }

        var fitsCharset = !Mentions("charset=") || Mentions("utf-8") || Mentions("utf8")
            || (Ascii.IsValid(text) && !Mentions("utf-16") && !Mentions("utf-32"));
        return fitsCharset ? null : ValueText.OtherCharset;

        bool Mentions(string part) => ContentType.Contains(part, StringComparison.OrdinalIgnoreCase);
    }
}
