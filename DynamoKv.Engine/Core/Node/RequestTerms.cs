namespace DynamoKv.Engine.Node;

/// <summary>The cluster's settings with what one request overrides.</summary>
internal static class RequestTerms
{
    /// <summary>The quorum that a request asks for: its own numbers, and the cluster's where it names none.</summary>
    public static Quorum AskedBy(this Quorum cluster, RequestOptions request)
    {
        if (NamesNothing(request))
        {
            return cluster;
        }

        var replicas = request.Replicas ?? cluster.N;
        return new Quorum(
            replicas,
            request.Read ?? Math.Min(cluster.R, replicas),
            request.Write ?? Math.Min(cluster.W, replicas),
            request.PrimariesRead ?? cluster.PrimariesRead,
            request.PrimariesWrite ?? cluster.PrimariesWrite);
    }

    /// <summary>
    /// The quorum that a request needs in a ring: the cluster's numbers are no larger than there are members, but what
    /// the request names itself stays as large as it is, up to N.
    /// </summary>
    public static Quorum NeededBy(this Quorum cluster, RequestOptions request, int members)
    {
        var carried = cluster.AskedBy(request).Among(members);
        return NamesNothing(request) ? carried : carried with
        {
            R = Named(request.Read, cluster) ?? carried.R,
            W = Named(request.Write, cluster) ?? carried.W,
            PrimariesRead = Named(request.PrimariesRead, cluster) ?? carried.PrimariesRead,
            PrimariesWrite = Named(request.PrimariesWrite, cluster) ?? carried.PrimariesWrite,
        };
    }

    private static bool NamesNothing(RequestOptions request) =>
        request is { Read: null, Write: null, PrimariesRead: null, PrimariesWrite: null, Replicas: null };

    // While N shrinks, a request may still name more than there will be.
    private static int? Named(int? count, Quorum cluster) => count is { } named ? Math.Min(named, cluster.N) : null;

    /// <summary>Whether fallbacks may take part.</summary>
    public static bool IsSloppy(this NodeOptions options, RequestOptions request) =>
        options.Handoff is { } handoff && (request.IsSloppy ?? handoff.IsSloppy);

    /// <summary>How long the coordinator may take.</summary>
    public static TimeSpan TimeoutFor(this NodeOptions options, RequestOptions request) =>
        request.Timeout ?? options.RequestTimeout;

    /// <summary>
    /// Null when the request's terms can be met by some cluster state; else one sentence that says what to change.
    /// </summary>
    public static string? ProblemWith(this NodeOptions options, Quorum cluster, RequestOptions request)
    {
        // These texts are hashed in the event log and must not change. LoggedText rewords them for display.
        var timeout = options.TimeoutFor(request);
        if (request.IsSloppy == true && options.Handoff is null)
        {
            return "The request asks for a sloppy quorum, and this cluster keeps no hints: leave it out.";
        }

        if (request.Replicas > cluster.N)
        {
            return $"The request asks {request.Replicas} replicas, and this cluster keeps {cluster.N} of a key: ask at most as many.";
        }

        return timeout > TimeSpan.Zero && timeout <= options.MaxRequestTimeout
            ? cluster.AskedBy(request).LoggedProblem()
            : $"The timeout is {timeout.TotalMilliseconds:0} ms: choose one above 0 and up to {options.MaxRequestTimeout.TotalMilliseconds:0} ms.";
    }
}
