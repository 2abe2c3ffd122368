namespace DynamoKv.Engine.Node;

/// <summary>Combines the cluster's settings with a request's overrides.</summary>
internal static class RequestOptionsExtensions
{
    /// <summary>Returns the policy that chooses the coordinator of a get.</summary>
    public static CoordinatorChoice GetReadCoordinator(this NodeOptions options, ProtocolProfile profile) =>
        options.ExplicitCoordinator is null && profile.Has(ProtocolFeatures.EntryNodeReads)
            ? CoordinatorChoice.EntryNode
            : options.Coordinator;

    public static Quorum WithOverrides(this Quorum cluster, RequestOptions request)
    {
        if (HasNoQuorumOverrides(request))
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
    /// Returns the quorum that a request needs in a ring of the given size. Cluster defaults are capped at the member
    /// count, and per-request overrides at N.
    /// </summary>
    public static Quorum GetEffectiveQuorum(this Quorum cluster, RequestOptions request, int members)
    {
        var capped = cluster.WithOverrides(request).LimitTo(members);
        return HasNoQuorumOverrides(request) ? capped : capped with
        {
            R = ClampToReplicationFactor(request.Read, cluster) ?? capped.R,
            W = ClampToReplicationFactor(request.Write, cluster) ?? capped.W,
            PrimariesRead = ClampToReplicationFactor(request.PrimariesRead, cluster) ?? capped.PrimariesRead,
            PrimariesWrite = ClampToReplicationFactor(request.PrimariesWrite, cluster) ?? capped.PrimariesWrite,
        };
    }

    private static bool HasNoQuorumOverrides(RequestOptions request) =>
        request is { Read: null, Write: null, PrimariesRead: null, PrimariesWrite: null, Replicas: null };

    // While N is being reduced, a request may specify more replicas than the next ring has.
    private static int? ClampToReplicationFactor(int? count, Quorum cluster) => count is { } value ? Math.Min(value, cluster.N) : null;

    public static bool IsSloppy(this NodeOptions options, RequestOptions request) =>
        options.Handoff is { } handoff && (request.IsSloppy ?? handoff.IsSloppy);

    public static TimeSpan GetTimeout(this NodeOptions options, RequestOptions request) =>
        request.Timeout ?? options.RequestTimeout;

    /// <summary>Returns null if a request's options are valid, or an error that says what to change.</summary>
    public static string? ValidateRequest(this NodeOptions options, Quorum cluster, RequestOptions request)
    {
        var timeout = options.GetTimeout(request);
        if (request.IsSloppy == true && options.Handoff is null)
        {
            return "A sloppy quorum requires hinted handoff, which is disabled in this cluster. "
                + "Send the request without the 'sloppy' option.";
        }

        if (request.Replicas > cluster.N)
        {
            return $"The request specifies {request.Replicas} replicas, but the replication factor (N) is "
                + $"{cluster.N}. Specify at most {cluster.N}.";
        }

        return timeout > TimeSpan.Zero && timeout <= options.MaxRequestTimeout
            ? cluster.WithOverrides(request).Validate()
            : $"The timeout must be greater than 0 and at most {options.MaxRequestTimeout.TotalMilliseconds:0} ms, "
                + $"but it is {timeout.TotalMilliseconds:0} ms.";
    }
}
