namespace DynamoKv.Web.Api.Riak;

/// <summary>
/// Converts Riak query parameters to request options. The dw parameter is treated as w, because every acknowledged
/// write is on disk. <see cref="RiakQueryValidator"/> handles unsupported parameters.
/// </summary>
internal static class RiakQueryParser
{
    private static readonly string[] FlagParameters = ["basic_quorum", "notfound_ok", "sloppy", "sloppy_quorum"];

    public static RequestOptions GetReadOptions(RiakRequestContext call, BucketProperties bucket)
    {
        ValidateFlags(call);
        var (primaries, cluster) = (ParseQuorum(call, bucket, "pr", bucket.PrimaryReadQuorum), call.Session.Options.Quorum);
        var readQuorum = CombineQuorums(ParseQuorum(call, bucket, "r", bucket.ReadQuorum), primaries);
        return new RequestOptions(
            Read: primaries != cluster.PrimariesRead ? readQuorum : GetQuorumOverride(call, readQuorum, Math.Min(cluster.R, bucket.ReplicaCount), "r", "pr"),
            PrimariesRead: GetQuorumOverride(call, primaries, cluster.PrimariesRead, "pr"), Timeout: ParseTimeout(call))
        {
            NotFoundCounts = ParseFlag(call, "notfound_ok", bucket.CountsNotFoundTowardQuorum),
            IsBasicQuorum = ParseFlag(call, "basic_quorum", bucket.UsesBasicQuorum),
            Replicas = GetReplicaCountOverride(call, bucket),
            IsSloppy = ParseSloppy(call),
        };
    }

    public static RequestOptions GetWriteOptions(RiakRequestContext call, BucketProperties bucket)
    {
        ValidateFlags(call);
        var (primaries, cluster) = (ParseQuorum(call, bucket, "pw", bucket.PrimaryWriteQuorum), call.Session.Options.Quorum);
        var writeQuorum = CombineQuorums(ParseQuorum(call, bucket, "w", bucket.WriteQuorum), ParseQuorum(call, bucket, "dw", bucket.DurableWriteQuorum));
        return new RequestOptions(
            Write: primaries != cluster.PrimariesWrite
                ? CombineQuorums(writeQuorum, primaries)
                : GetQuorumOverride(
                    call, CombineQuorums(writeQuorum, primaries), Math.Min(cluster.W, bucket.ReplicaCount), "w", "dw",
                    "pw"),
            PrimariesWrite: GetQuorumOverride(call, primaries, cluster.PrimariesWrite, "pw"),
            Timeout: ParseTimeout(call), IsSloppy: ParseSloppy(call), Replicas: GetReplicaCountOverride(call, bucket));
    }

    /// <summary>
    /// A delete both reads and writes, and rw is a minimum for both quorums. The bucket's rw applies only where the
    /// request does not specify r or w.
    /// </summary>
    public static RequestOptions GetDeleteOptions(RiakRequestContext call, BucketProperties bucket)
    {
        var (replicas, cluster) = (bucket.ReplicaCount, call.Session.Options.Quorum);
        var property = bucket.HasDeleteQuorum ? Math.Min(bucket.DeleteQuorum.Resolve(replicas), replicas) : 1;
        var both = ParseQuorum(call, bucket, "rw", RiakQuorumValue.FromNumber(property));
        var (read, write) = (GetReadOptions(call, bucket), GetWriteOptions(call, bucket));
        return write with
        {
            Read = Raise(read.Read, cluster.R, "r"),
            PrimariesRead = read.PrimariesRead,
            Write = Raise(write.Write, cluster.W, "w"),
            NotFoundCounts = read.NotFoundCounts,
        };

        int? Raise(int? quorum, int clusterDefault, string name) =>
            both <= 1 || (IsSpecified(call, name) && !IsSpecified(call, "rw"))
                ? quorum
                : CombineQuorums(quorum ?? Math.Min(clusterDefault, replicas), both);
    }

    /// <summary>
    /// Builds the options for the read that checks a put's preconditions. The read uses the bucket's quorum, but at
    /// least the cluster's R. The r and pr query parameters can raise the quorum.
    /// </summary>
    public static RequestOptions GetPreconditionReadOptions(RiakRequestContext call, BucketProperties bucket)
    {
        var cluster = call.Session.Options.Quorum;
        var primaries = GetPreconditionQuorum(call, bucket, "pr", bucket.PrimaryReadQuorum);
        var readQuorum = CombineQuorums(GetPreconditionQuorum(call, bucket, "r", bucket.ReadQuorum), primaries);
        return new RequestOptions(
            Read: readQuorum > cluster.R ? readQuorum : null, PrimariesRead: primaries == cluster.PrimariesRead ? null : primaries,
            Timeout: ParseTimeout(call), IsSloppy: ParseSloppy(call), Replicas: GetReplicaCountOverride(call, bucket))
        {
            NotFoundCounts = ParseFlag(call, "notfound_ok", bucket.CountsNotFoundTowardQuorum),
            IsBasicQuorum = ParseFlag(call, "basic_quorum", bucket.UsesBasicQuorum),
        };
    }

    /// <summary>The read that checks a delete's preconditions uses Riak's r, pr and rw parameters.</summary>
    public static RequestOptions GetDeletePreconditionOptions(RiakRequestContext call, BucketProperties bucket, RequestOptions delete) =>
        GetPreconditionReadOptions(call, bucket) with { Read = delete.Read > call.Session.Options.Quorum.R ? delete.Read : null, PrimariesRead = delete.PrimariesRead };

    /// <summary>In a put-if-absent, the coordinator reads the key before writing.</summary>
    public static RequestOptions GetWriteIfAbsentOptions(RiakRequestContext call, BucketProperties bucket, RequestOptions write)
    {
        var read = GetPreconditionReadOptions(call, bucket);
        return write with { Read = read.Read, PrimariesRead = read.PrimariesRead };
    }

    /// <summary>Returns the bucket's n_val, or null if it equals the cluster's replication factor.</summary>
    public static int? GetReplicaCountOverride(RiakRequestContext call, BucketProperties bucket) =>
        bucket.ReplicaCount == call.ReplicationFactor ? null : bucket.ReplicaCount;

    // Returns null if neither the client nor the bucket overrides the quorum. The cluster can then cap its default
    // quorum at the member count.
    private static int? GetQuorumOverride(RiakRequestContext call, int count, int defaultValue, params ReadOnlySpan<string> names)
    {
        foreach (var name in names)
        {
            if (IsSpecified(call, name))
            {
                return count;
            }
        }

        return count == defaultValue ? null : count;
    }

    /// <summary>Returns the requested timeout, capped at the cluster's maximum, or null to use the default.</summary>
    public static TimeSpan? ParseTimeout(RiakRequestContext call) =>
        (call.Query.GetText("timeout") ?? call.Query.GetText("timeout_ms")) is { } text
            ? ToTimeout(call, text) ?? throw RiakApiException.BadRequest($"Bad timeout value \"{text}\"")
            : null;

    /// <summary>Like <see cref="ParseTimeout"/>, but leaves it to the endpoint to report an invalid value.</summary>
    public static TimeSpan? FindValidTimeout(RiakRequestContext call) =>
        ToTimeout(call, call.Query["timeout"].FirstOrDefault() ?? call.Query["timeout_ms"].FirstOrDefault());

    private static TimeSpan? ToTimeout(RiakRequestContext call, string? text)
    {
        if (!long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var wait) || wait < 1)
        {
            return null;
        }

        var maxTimeout = call.Session.Options.MaxRequestTimeout;
        return wait < maxTimeout.TotalMilliseconds ? TimeSpan.FromMilliseconds(wait) : maxTimeout;
    }

    // Riak does not parse r and pr on a put, so clients can send values that are not valid quorums.
    private static int GetPreconditionQuorum(
        RiakRequestContext call, BucketProperties bucket, string name, RiakQuorumValue property)
    {
        var replicas = bucket.ReplicaCount;
        var requested = RiakQuorumValue.ParseOrNull(call.Query.GetText(name) ?? "")?.Resolve(replicas) ?? 0;
        return Math.Max(Math.Min(property.Resolve(replicas), replicas), requested <= replicas ? requested : 0);
    }

    // A cluster without hinted handoff rejects a sloppy request, but true is Riak's default and must be accepted.
    private static bool? ParseSloppy(RiakRequestContext call) =>
        (call.Query.GetText("sloppy_quorum") ?? call.Query.GetText("sloppy"))?.ToLowerInvariant() switch
        {
            "false" => false,
            "true" when call.Session.Options.Handoff is not null => true,
            _ => null,
        };

    private static bool IsSpecified(RiakRequestContext call, string name) =>
        call.Query.GetText(name) is not (null or "default");

    private static void ValidateFlags(RiakRequestContext call)
    {
        foreach (var name in FlagParameters)
        {
            if (call.Query.GetText(name)?.ToLowerInvariant() is not (null or "true" or "false" or "default"))
            {
                throw RiakApiException.BadRequest($"{name} query parameter must be true or false");
            }
        }
    }

    private static bool ParseFlag(RiakRequestContext call, string name, bool defaultValue) => call.Query.GetText(name)?.ToLowerInvariant() switch
    {
        "true" => true,
        "false" => false,
        _ => defaultValue, // The parameter is "default" or absent. Other values were already rejected.
    };

    private static int ParseQuorum(RiakRequestContext call, BucketProperties bucket, string name, RiakQuorumValue defaultValue)
    {
        var count = call.Query.GetText(name) switch
        {
            null or "default" => defaultValue,
            var text => RiakQuorumValue.ParseOrNull(text)
                ?? throw RiakApiException.BadRequest($"{name} query parameter must be an integer or one of the following words: 'one', 'quorum' or 'all'"),
        };
        var number = count.Resolve(bucket.ReplicaCount);
        return number >= 0 && number <= bucket.ReplicaCount
            ? number
            : throw RiakApiException.BadRequest($"Specified w/dw/pw values invalid for bucket n value of {bucket.ReplicaCount}");
    }

    private static int CombineQuorums(int one, int other) => Math.Max(1, Math.Max(one, other));
}
