namespace DynamoKv.Engine.DataApi;

/// <summary>The preconditions of a write, and their evaluation (RFC 9110, section 13).</summary>
internal sealed record WriteConditions(EntityTagCondition? IfMatch, EntityTagCondition? IfNoneMatch)
{
    public static WriteConditions OnlyIfAbsent { get; } = new(IfMatch: null, new EntityTagCondition(true, []));

    /// <summary>The latest acceptable write time of the stored version, in Unix seconds.</summary>
    public long? IfUnmodifiedSince { get; init; }

    public PreconditionMessages Messages { get; init; } = PreconditionMessages.ForHeaders;

    /// <summary>
    /// True if the only condition is "the key has no live value", which the coordinator can check without a separate
    /// read.
    /// </summary>
    public bool IsOnlyIfAbsent => IfNoneMatch is { IsWildcard: true } && IfMatch is null && IfUnmodifiedSince is null;

    public bool HasSpecificETags => IfMatch is { IsWildcard: false };

    /// <summary>
    /// True if the conditions fail after any write that the client has not read. A date does not, because it misses a
    /// write of the same second.
    /// </summary>
    public bool ProtectsUnreadWrites => HasSpecificETags || IfNoneMatch is { IsWildcard: true };

    /// <summary>Returns true if the stored version satisfies the preconditions for a write.</summary>
    /// <param name="tag">The stored version's quoted ETag, or null if the key has no live value.</param>
    /// <param name="lastModified">The write time of the stored version, in Unix seconds.</param>
    public bool AllowsWrite(string? tag, long lastModified) =>
        IsUnchanged(tag, lastModified) && !(tag is not null && IfNoneMatch?.Matches(tag) == true);

    /// <summary>Explains why the stored version does not satisfy the preconditions, and what to send instead.</summary>
    public string DescribeFailure(string? tag, long lastModified)
    {
        if (tag is null)
        {
            return Messages.KeyMissing;
        }

        if (!IsUnchanged(tag, lastModified))
        {
            return IfMatch is null ? Messages.Modified : Messages.StaleTag;
        }

        return IfMatch is not null ? Messages.Contradictory
            : IfNoneMatch is { IsWildcard: true } ? Messages.KeyExists
            : Messages.ExcludedTag;
    }

    public bool IsUnchanged(string? tag, long lastModified) =>
        (IfMatch is null || (tag is not null && IfMatch.Matches(tag)))
        && !(tag is not null && IfUnmodifiedSince is { } since && lastModified > since);
}
