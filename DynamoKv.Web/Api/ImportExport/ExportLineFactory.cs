using DynamoKv.Engine.DataApi;

namespace DynamoKv.Web.Api.ImportExport;

/// <summary>Converts a key's versions to a line of an export.</summary>
internal static class ExportLineFactory
{
    // JSON escaping can expand one byte to six. Above this total size, a key's values are exported as base64 so that
    // the line stays within the import limit.
    private const int MaxTextBytes = ImportLine.MaxBytes / 8;

    /// <param name="exportedAt">The time at which the cluster had these versions, or null if it is unknown.</param>
    /// <param name="position">The line's position, or null for a line that is not saved in a file.</param>
    public static ExportedKey Create(Key key, SiblingSet versions, Instant? exportedAt, ExportPosition? position)
    {
        var clock = versions.Context.Count <= CausalContext.MaxEntries ? versions.Context : VectorClock.Empty;
        var mayBeText = versions.TotalValueBytes <= MaxTextBytes;
        var live = versions.Siblings.Where(sibling => !sibling.IsTombstone);
        return new ExportedKey(key.Text, [.. live.Select(sibling => CreateValue(sibling, mayBeText))])
        {
            Context = (position?.ToContext(clock) ?? new CausalContext(clock, null)).Encode(),
            ExportedAt = exportedAt is { } time ? ApiDtoMapper.ToSeconds(time) : null,
        };
    }

    private static ExportedValue CreateValue(Sibling sibling, bool mayBeText)
    {
        var (value, encoding) = mayBeText
            ? ApiDtoMapper.EncodeValue(sibling.Value)
            : ApiDtoMapper.EncodeAsBase64(sibling.Value);
        return new ExportedValue(value, encoding, sibling.ContentType, ImportComparison.GetOriginalWriteTime(sibling))
        {
            Dot = sibling.Dot.ToString(),
            Metadata = ImportOrigin.RemoveFrom(sibling.Metadata) is { Length: > 0 } metadata ? metadata : null,
            ExpiresAt = sibling.ExpiresAt is { } due ? ApiDtoMapper.ToSeconds(due) : null,
        };
    }
}
