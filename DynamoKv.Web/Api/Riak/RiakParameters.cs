namespace DynamoKv.Web.Api.Riak;

/// <summary>
/// Reads the query parameters of Riak requests. Unknown ones are ignored, as Riak does. dw counts as w: what a replica
/// acknowledges is on its disk.
/// </summary>
internal static class RiakParameters
{
    private static readonly string[] Flags = ["basic_quorum", "notfound_ok"];

    /// <summary>The terms of a read.</summary>
    public static RequestOptions Read(RiakCall call, BucketProperties bucket)
    {
        Check(call);
        var (primaries, cluster) = (Count(call, bucket, "pr", bucket.PrimariesRead), call.Session.Options.Quorum);
        var answers = Most(Count(call, bucket, "r", bucket.Read), primaries);
        return new RequestOptions(
            Read: primaries != cluster.PrimariesRead ? answers : OwnOrNull(call, answers, Math.Min(cluster.R, bucket.Replicas), "r", "pr"),
            PrimariesRead: OwnOrNull(call, primaries, cluster.PrimariesRead, "pr"), Timeout: Timeout(call))
        {
            NotFoundCounts = Flag(call, "notfound_ok", bucket.NotFoundCounts),
            IsBasicQuorum = Flag(call, "basic_quorum", bucket.IsBasicQuorum),
            Replicas = Replicas(call, bucket),
        };
    }

    /// <summary>The terms of a write.</summary>
    public static RequestOptions Write(RiakCall call, BucketProperties bucket)
    {
        Check(call);
        var (primaries, cluster) = (Count(call, bucket, "pw", bucket.PrimariesWrite), call.Session.Options.Quorum);
        var acknowledged = Most(Count(call, bucket, "w", bucket.Write), Count(call, bucket, "dw", bucket.DurableWrite));
        return new RequestOptions(
            Write: primaries != cluster.PrimariesWrite ? Most(acknowledged, primaries) : OwnOrNull(call, Most(acknowledged, primaries), Math.Min(cluster.W, bucket.Replicas), "w", "dw", "pw"),
            PrimariesWrite: OwnOrNull(call, primaries, cluster.PrimariesWrite, "pw"), Timeout: Timeout(call), Replicas: Replicas(call, bucket));
    }

    /// <summary>The terms of a delete, which reads and writes: rw stands for both where it is given.</summary>
    public static RequestOptions Delete(RiakCall call, BucketProperties bucket)
    {
        var (both, cluster) = (Count(call, bucket, "rw", RiakCount.Number(1)), call.Session.Options.Quorum);
        var (read, write) = (Read(call, bucket), Write(call, bucket));
        return both <= 1
            ? write with { Read = read.Read, PrimariesRead = read.PrimariesRead }
            : write with { Read = Most(read.Read ?? cluster.R, both), PrimariesRead = read.PrimariesRead, Write = Most(write.Write ?? cluster.W, both) };
    }

    /// <summary>
    /// The terms of the read that checks a condition: the bucket's, with no fewer answers than the cluster asks for.
    /// An r or pr in the query is not looked at: they are no parameters of a put.
    /// </summary>
    public static RequestOptions Condition(RiakCall call, BucketProperties bucket)
    {
        var cluster = call.Session.Options.Quorum;
        var primaries = Math.Min(bucket.PrimariesRead.Of(bucket.Replicas), bucket.Replicas);
        var answers = Math.Min(Most(bucket.Read.Of(bucket.Replicas), primaries), bucket.Replicas);
        return new RequestOptions(
            Read: answers > cluster.R ? answers : null, PrimariesRead: primaries == cluster.PrimariesRead ? null : primaries,
            Timeout: Timeout(call), Replicas: Replicas(call, bucket))
        {
            NotFoundCounts = bucket.NotFoundCounts,
            IsBasicQuorum = bucket.IsBasicQuorum,
        };
    }

    /// <summary>The same for a delete, whose r, pr and rw count for it.</summary>
    public static RequestOptions ConditionOfDelete(RiakCall call, BucketProperties bucket, RequestOptions delete) =>
        Condition(call, bucket) with { Read = delete.Read > call.Session.Options.Quorum.R ? delete.Read : null, PrimariesRead = delete.PrimariesRead };

    /// <summary>The terms of a write only where nothing is: its coordinator reads first, and checks the condition.</summary>
    public static RequestOptions WriteIfAbsent(RiakCall call, BucketProperties bucket, RequestOptions write)
    {
        var read = Condition(call, bucket);
        return write with { Read = read.Read, PrimariesRead = read.PrimariesRead };
    }

    /// <summary>The bucket's n_val; null: it is the cluster's N.</summary>
    public static int? Replicas(RiakCall call, BucketProperties bucket) =>
        bucket.Replicas == call.Replicas ? null : bucket.Replicas;

    // What the client does not name, and the bucket has as the cluster has it, is left to the cluster: it asks for no
    // more than there are members.
    private static int? OwnOrNull(RiakCall call, int count, int standard, params ReadOnlySpan<string> names)
    {
        foreach (var name in names)
        {
            if (call.Query.Text(name) is not (null or "default"))
            {
                return count;
            }
        }

        return count == standard ? null : count;
    }

    /// <summary>
    /// How long the client waits; null: as the cluster is set. What is longer than the cluster allows is cut.
    /// </summary>
    /// <exception cref="RiakProblem">When it is no number of milliseconds.</exception>
    public static TimeSpan? Timeout(RiakCall call)
    {
        if (call.Query.Text("timeout") is not { } text)
        {
            return null;
        }

        if (!long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var wait) || wait < 1)
        {
            throw RiakProblem.BadRequest($"Bad timeout value \"{text}\"");
        }

        var most = call.Session.Options.MaxRequestTimeout;
        return wait < most.TotalMilliseconds ? TimeSpan.FromMilliseconds(wait) : most;
    }

    private static void Check(RiakCall call)
    {
        foreach (var name in Flags)
        {
            if (call.Query.Text(name)?.ToLowerInvariant() is not (null or "true" or "false" or "default"))
            {
                throw RiakProblem.BadRequest($"{name} query parameter must be true or false");
            }
        }
    }

    private static bool Flag(RiakCall call, string name, bool standard) => call.Query.Text(name)?.ToLowerInvariant() switch
    {
        "true" => true,
        "false" => false,
        _ => standard, // "default", or not said; all else is refused
    };

    private static int Count(RiakCall call, BucketProperties bucket, string name, RiakCount standard)
    {
        var count = call.Query.Text(name) switch
        {
            null or "default" => standard,
            var text => RiakCount.Read(text)
                ?? throw RiakProblem.BadRequest($"{name} query parameter must be an integer or one of the following words: 'one', 'quorum' or 'all'"),
        };
        var number = count.Of(bucket.Replicas);
        return number >= 0 && number <= bucket.Replicas
            ? number
            : throw RiakProblem.BadRequest($"Specified w/dw/pw values invalid for bucket n value of {bucket.Replicas}");
    }

    private static int Most(int one, int other) => Math.Max(1, Math.Max(one, other));
}
