namespace DynamoKv.Engine.DataApi;

/// <summary>
/// The messages for failed preconditions. Each cause has its own advice, because retrying with a new ETag helps only
/// if the key exists and the client sent a stale ETag. The parameters are the names under which the client sent them.
/// </summary>
internal sealed class PreconditionMessages(string ifMatch, string ifNoneMatch)
{
    public const string ReadFailed =
        "The stored version does not satisfy the request's precondition, so its value was not returned. To read the "
        + "current version, remove If-Match and If-Unmodified-Since.";

    public const string OnlyDate =
        "Nothing was changed, because If-Unmodified-Since cannot detect another write in the same second. Replace it "
        + "with If-Match and the ETag from your read, or also send the context from that read.";

    public static PreconditionMessages ForHeaders { get; } = new("If-Match", "If-None-Match");

    public static PreconditionMessages ForBatchLines { get; } = new("if_match", "if_none_match");

    public string KeyMissing =>
        $"The key does not exist and {ifMatch} requires a stored value, so nothing was changed. To create the key, "
        + $"replace {ifMatch} with {ifNoneMatch}: *.";

    public string KeyExists =>
        $"Nothing was written, because the key already exists and the request specified {ifNoneMatch}: *. To change "
        + $"the key, read it, and replace {ifNoneMatch} with {ifMatch} and the ETag from that read.";

    public string StaleTag =>
        $"The stored version does not match {ifMatch}, so nothing was changed. Read the key again, and retry with the "
        + $"new ETag in {ifMatch}.";

    public string ExcludedTag =>
        $"The stored version matches {ifNoneMatch}, so nothing was changed. To change this version, replace "
        + $"{ifNoneMatch} with {ifMatch} and the same ETag.";

    public string Contradictory =>
        $"The stored version matches both {ifMatch} and {ifNoneMatch}, so nothing was changed. To change this "
        + $"version, remove {ifNoneMatch}.";

    public string Modified =>
        "The key was written after the time in If-Unmodified-Since, so nothing was changed. Read the key again, and "
        + $"replace If-Unmodified-Since with {ifMatch} and the ETag from that read.";
}
