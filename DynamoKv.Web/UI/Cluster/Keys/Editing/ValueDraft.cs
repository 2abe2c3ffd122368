// The fields of the key editor, and the write that they describe.
using System.Diagnostics.CodeAnalysis;
using DynamoKv.Engine.DataApi;
using DynamoKv.Web.UI.Shared.Values;

namespace DynamoKv.Web.UI.Cluster.Keys.Editing;

/// <summary>When a saved value expires.</summary>
internal enum ExpirationChoice { Keep, Never, AfterSeconds }

/// <summary>An edit of one version. Whatever the user leaves alone is written back as it was stored.</summary>
internal sealed class ValueDraft
{
    private bool _isReplaced;

    /// <param name="source">The version to edit, or null for a new value.</param>
    public ValueDraft(Sibling? source)
        : this(
            source is null ? new EditableText("") : EditableText.Read(source),
            source is null ? ValueAttributes.PlainText : ValueAttributes.Of(source)) => Source = source;

    /// <summary>Continues the edit of a version that is no longer stored.</summary>
    public ValueDraft(EditableText? original, ValueAttributes attributes)
    {
        (Original, Attributes) = (original, attributes);
        Text = Original?.Text ?? "";
        ContentType = Attributes.ContentType;
        Expiration = Attributes.ExpiresAt is null ? ExpirationChoice.Never : ExpirationChoice.Keep;
    }

    public Sibling? Source { get; }

    /// <summary>The text that the edit started with, or null if the value is binary.</summary>
    public EditableText? Original { get; private set; }

    /// <summary>The attributes that the edit started with.</summary>
    public ValueAttributes Attributes { get; private set; }

    public string Text { get; set; }

    public string ContentType { get; set; }

    public ExpirationChoice Expiration { get; set; }

    public string Seconds { get; set; } = "3600";

    public bool HasMixedLineBreaks => Original is { HasMixedLineBreaks: true };

    /// <summary>The reason that the text cannot be edited, or null if it can.</summary>
    public string? ReadOnlyReason => Original is null ? KeyText.BinaryValue
        : !_isReplaced && Source?.Value.Length > EditableText.MaxBytes
            ? TextTemplate.Format(KeyText.LargeValue, EditableText.MaxBytes)
        : null;

    /// <summary>Starts with empty text in place of a value that cannot be edited.</summary>
    public void ReplaceWithText()
    {
        if (Original is null)
        {
            // The type and the metadata, such as a content encoding, describe the old bytes.
            Attributes = ValueAttributes.PlainText with { ExpiresAt = Attributes.ExpiresAt };
            ContentType = Attributes.ContentType;
        }

        (Original, Text, _isReplaced) = (new EditableText(""), "", true);
    }

    public bool TryCreateContent(
        Instant now, [NotNullWhen(true)] out WriteContent? content, [NotNullWhen(false)] out string? problem)
    {
        content = null;
        var attributes = Attributes with { ContentType = ContentType };
        var unedited = _isReplaced || Text != (Original?.Text ?? "") ? null : Source;
        problem = FindTypeProblem() ?? FindExpirationProblem(now)
            ?? (unedited is null ? attributes.FindTextProblem(Text) : null);
        if (problem is not null)
        {
            return false;
        }

        Instant? expiresAt = Expiration switch
        {
            ExpirationChoice.Keep => attributes.ExpiresAt,
            ExpirationChoice.AfterSeconds => now + TimeSpan.FromSeconds(ParseSeconds()),
            _ => null,
        };
        var value = unedited?.Value ?? (Original ?? new EditableText("")).Encode(Text);
        content = (attributes with { ExpiresAt = expiresAt }).CreateContent(value, now);
        return true;
    }

    private string? FindTypeProblem() => string.IsNullOrWhiteSpace(ContentType) && ContentType != Source?.ContentType
        ? KeyText.TypeMissing
        : WriteLimits.FindContentTypeProblem(ContentType);

    private string? FindExpirationProblem(Instant now) => Expiration switch
    {
        ExpirationChoice.Keep when Attributes.ExpiresAt <= now => KeyText.AlreadyExpired,
        ExpirationChoice.AfterSeconds when WriteLimits.FindTimeToLiveProblem(ParseSeconds()) is not null =>
            TextTemplate.Format(KeyText.InvalidSeconds, WriteContent.MaxTimeToLive.TotalSeconds),
        _ => null,
    };

    private long ParseSeconds() => long.TryParse(Seconds, CultureInfo.InvariantCulture, out var seconds) ? seconds : 0;
}
