namespace DynamoKv.Web.Live;

/// <summary>Completes the delete of a key whose row is corrupt on every replica.</summary>
/// <remarks>
/// A delete without a context reads first, which can never succeed for such a key. A tombstone with an empty context
/// replaces the corrupt rows, but supersedes no version, so a concurrent write survives.
/// </remarks>
internal static class CorruptKeyDelete
{
    /// <summary>Returns true if a delete without a context wrote nothing, and corrupt rows may be the reason.</summary>
    public static bool MayApplyAfter(ClientResponse response) =>
        response is ClientResponse.QuorumMissed { MayBeSeen: false, Replicas.Failed: [_, ..] };

    public static async Task<ClientResponse> SubmitAsync(
        LiveSession session,
        ClientRequest.Delete delete,
        Func<ClientRequest, CancellationToken, Task<ClientResponse>> submit,
        CancellationToken cancellation)
    {
        var response = await submit(delete, cancellation);
        if (delete.Context is not null || !MayApplyAfter(response))
        {
            return response;
        }

        await session.RefreshAsync(cancellation);
        var replicaCount = delete.Options.Replicas ?? session.Options.Quorum.N;
        var states = await Task.WhenAll(session.Ring.PreferenceListOf(delete.Key, replicaCount)
            .Select(node => session.Rows.GetKeyStateAsync(node, delete.Key, cancellation).AsTask()));
        return states.All(state => state is { IsCorrupt: true })
            ? await submit(delete with { Context = new CausalContext(VectorClock.Empty, null) }, cancellation)
            : response;
    }
}
