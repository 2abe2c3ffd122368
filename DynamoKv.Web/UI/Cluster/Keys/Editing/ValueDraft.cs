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
    private EditableText? _original;
    private ValueAttributes _attributes;
    private bool _isReplaced;

    /// <param name="source">The version to edit, or null for a new value.</param>
    public ValueDraft(Sibling? source)
    {
        Source = source;
        _original = source is null ? new EditableText("") : EditableText.Read(source);
        _attributes = source is null ? ValueAttributes.PlainText : ValueAttributes.Of(source);
        Text = _original?.Text ?? "";
        ContentType = _attributes.ContentType;
        Expiration = _attributes.ExpiresAt is null ? ExpirationChoice.Never : ExpirationChoice.Keep;
    }

    public Sibling? Source { get; }

    public string Text { get; set; }

    public string ContentType { get; set; }

    public ExpirationChoice Expiration { get; set; }

    public string Seconds { get; set; } = "3600";

    public bool HasMixedLineBreaks => _original is { HasMixedLineBreaks: true };

    /// <summary>The reason that the text cannot be edited, or null if it can.</summary>
    public string? ReadOnlyReason => _original is null ? KeyText.BinaryValue
        : !_isReplaced && Source?.Value.Length > EditableText.MaxBytes
            ? TextTemplate.Format(KeyText.LargeValue, EditableText.MaxBytes)
        : null;

    /// <summary>Starts with empty text in place of a value that cannot be edited.</summary>
    public void ReplaceWithText()
    {
        if (_original is null)
        {
            // The type and the metadata, such as a content encoding, describe the old bytes.
            _attributes = ValueAttributes.PlainText with { ExpiresAt = _attributes.ExpiresAt };
            ContentType = _attributes.ContentType;
        }

        (_original, Text, _isReplaced) = (new EditableText(""), "", true);
    }

    public bool TryCreateContent(
        Instant now, [NotNullWhen(true)] out WriteContent? content, [NotNullWhen(false)] out string? problem)
    {
        content = null;
        var attributes = _attributes with { ContentType = ContentType };
        var unedited = _isReplaced || Text != (_original?.Text ?? "") ? null : Source;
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
        var value = unedited?.Value ?? (_original ?? new EditableText("")).Encode(Text);
        content = (attributes with { ExpiresAt = expiresAt }).CreateContent(value, now);
        return true;
    }

    private string? FindTypeProblem() => string.IsNullOrWhiteSpace(ContentType) && ContentType != Source?.ContentType
        ? KeyText.TypeMissing
        : WriteLimits.FindContentTypeProblem(ContentType);

    private string? FindExpirationProblem(Instant now) => Expiration switch
    {
        ExpirationChoice.Keep when Source?.IsDeletedAt(now) == true => KeyText.AlreadyExpired,
        ExpirationChoice.AfterSeconds when WriteLimits.FindTimeToLiveProblem(ParseSeconds()) is not null =>
            TextTemplate.Format(KeyText.InvalidSeconds, WriteContent.MaxTimeToLive.TotalSeconds),
        _ => null,
    };

    private long ParseSeconds() => long.TryParse(Seconds, CultureInfo.InvariantCulture, out var seconds) ? seconds : 0;
}
