using DynamoKv.Engine.Networking;

namespace DynamoKv.Engine.Hosting;

/// <summary>Sends join requests to the seed nodes in rotation until this node becomes a cluster member.</summary>
internal sealed class Joiner(INodeHost host, ISeedRequestSender questions, ImmutableArray<string> seeds, JoinRequest self, TimeProvider time)
{
    private static readonly TimeSpan RetryDelay = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan RequestTimeout = TimeSpan.FromSeconds(5);

    private volatile string _state = $"{host.Id} has not contacted a seed node yet.";

    public string State => _state;

    /// <summary>An optional callback that is invoked when the reason for the delay in joining changes.</summary>
    public Action<string>? Waits { get; set; }

    /// <summary>Retries until the node is a member or the operation is canceled.</summary>
    public async Task RunAsync(CancellationToken cancellation)
    {
        for (var attempt = 0; await NeedsToJoinAsync(cancellation).ConfigureAwait(false); attempt++)
        {
            var before = _state;
            await SendJoinRequestAsync(seeds[attempt % seeds.Length], cancellation).ConfigureAwait(false);
            if (_state != before)
            {
                Waits?.Invoke(_state);
            }

            await Task.Delay(RetryDelay, time, cancellation).ConfigureAwait(false);
        }

        _state = $"{host.Id} is a member of the cluster.";
    }

    // A former member still receives gossip, so check the node's own membership record.
    private async Task<bool> NeedsToJoinAsync(CancellationToken cancellation)
    {
        try
        {
            return await host.LookAsync(
                node => !node.MembershipSnapshot().Members.Any(member => member.Record.Id == host.Id && member.Record.Phase != MemberPhase.Removed), cancellation).ConfigureAwait(false);
        }
        catch (Exception busy) when (busy is NodeBusyException or NodeStoppedException)
        {
            return true;
        }
    }

    private static string FormatOutcome(JoinOutcome outcome) => outcome switch
    {
        JoinOutcome.Accepted => "accepted",
        JoinOutcome.Wait => "deferred",
        _ => "rejected",
    };

    private async Task SendJoinRequestAsync(string seed, CancellationToken cancellation)
    {
        using var timeout = new CancellationTokenSource(RequestTimeout, time);
        using var linked = CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, cancellation);
        try
        {
            var answer = await questions.AskAsync(seed, JoinRequest.Subject, self.Encode(), linked.Token).ConfigureAwait(false);
            _state = JoinResponse.Decode(answer.Span) is { } response
                ? $"Seed node {seed} {FormatOutcome(response.Outcome)} the join request. {response.Sentence}"
                : $"Seed node {seed} sent an invalid response to the join request.";
        }
        catch (SeedSilentException error)
        {
            _state = error.Message;
        }
        catch (OperationCanceledException) when (!cancellation.IsCancellationRequested)
        {
            _state = $"Seed node {seed} did not respond within {RequestTimeout.TotalSeconds:0} s.";
        }
    }
}
