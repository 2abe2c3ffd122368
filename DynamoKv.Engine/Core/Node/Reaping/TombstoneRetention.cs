using DynamoKv.Engine.Node.Replicas;

namespace DynamoKv.Engine.Node.Reaping;

/// <summary>Decides how long a node keeps clients' deletes, so that a mistake can still be undone.</summary>
/// <remarks>The retention only delays proposals. Votes and safety rules use the grace period.</remarks>
internal sealed class TombstoneRetention(NodeScope scope, LocalReplica local)
{
    // The margin keeps a node at the limit from changing its retention after every pass.
    private const double RestoreBelowShare = 0.9;

    private TimeSpan? _halved;

    public TimeSpan Configured => Options.Retention > Options.Grace ? Options.Retention.Value : Options.Grace;

    public TimeSpan Current => IsShortOfSpace ? Options.Grace : _halved ?? Configured;

    public bool IsShortened => Current < Configured;

    public bool IsShortOfSpace => Configured > Options.Grace && local.Store.IsNearlyFull;

    private ReapingOptions Options => scope.Options.Reaping!;

    /// <param name="retainedCount">The tombstones past the grace period that a pass over the store has left.</param>
    public void EndPass(long retainedCount)
    {
        if (retainedCount > Options.MaxRetainedTombstones)
        {
            var half = (_halved ?? Configured) / 2;
            _halved = half > Options.Grace ? half : Options.Grace;
        }
        else if (retainedCount <= Options.MaxRetainedTombstones * RestoreBelowShare)
        {
            _halved = null;
        }
    }
}
