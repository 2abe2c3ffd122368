using DynamoKv.Web.UI.Player.Workspace;
using DynamoKv.Web.UI.Views;
using DynamoKv.Web.UI.Views.Merkle;

namespace DynamoKv.Web.UI.Cluster.Repairs;

/// <summary>Compares and repairs the pair that the user selected, and keeps what the comparison found.</summary>
internal sealed class PairInspection(RunWorkspace workspace, ReplicaPair pair)
{
    private readonly IClusterSession _session = workspace.Run.Session;

    public ReplicaPair Pair => pair;

    /// <summary>Describes the work in progress, or is null if there is none.</summary>
    public string? Activity { get; private set; }

    public string? Failure { get; private set; }

    public Comparison? Result { get; private set; }

    public Instant ComparedAt { get; private set; }

    public IReadOnlyList<DifferingKeyRow> Rows { get; private set; } = [];

    /// <summary>The differing key whose range is drawn, or null if no key differs.</summary>
    public Key? ShownKey { get; private set; }

    public LiveTreeComparison Trees { get; } = new(workspace.Tasks.PageClosedToken);

    public Task CompareAsync() => RunAsync(RepairText.Comparing, FindDifferencesAsync);

    public Task RepairAsync() => RunAsync(RepairText.Repairing, RepairAndVerifyAsync);

    public Task ShowRangeAsync(Key? key)
    {
        ShownKey = key;
        return Trees.FetchAsync(_session, pair, key is { } shown ? RingPosition.OfKey(shown) : FindFullestRange());
    }

    private async Task RunAsync(string activity, Func<Task> work)
    {
        if (Activity is not null)
        {
            return;
        }

        (Activity, Failure) = (activity, null);
        await workspace.Tasks.TryRunAsync(work);
        Activity = null;
    }

    private async Task RepairAndVerifyAsync()
    {
        var forks = workspace.Run.State.WouldFork(_session); // The fork's page replaces this one.
        var repair = new NodeCommand.ExchangeWith(default, pair.Right);
        var succeeded = await workspace.Commands.SendAsync(pair.Left, repair);
        if (succeeded && !forks)
        {
            await FindDifferencesAsync();
        }
    }

    private async Task FindDifferencesAsync()
    {
        var cancellation = workspace.Tasks.PageClosedToken;
        var session = await workspace.Forker.PrepareActionAsync();
        var dryRun = new NodeCommand.ExchangeWith(default, pair.Right, IsDryRun: true);
        var response = await session.SendCommandAsync(pair.Left, dryRun, cancellation);
        if (response is CommandAnswer.Refused refused)
        {
            Failure = TextTemplate.Format(RepairText.CompareFailed, refused.Reason);
            (Result, Rows) = (null, []);
        }
        else if (response is CommandAnswer.Compared compared)
        {
            var comparedAt = session.Now;
            var rows = await DifferingKeyRow.ReadAsync(session, compared.Comparison, cancellation);
            await ShowRangeAsync(rows is [var first, ..] ? first.Key : null);
            (Result, ComparedAt, Rows) = (compared.Comparison, comparedAt, rows);
        }
    }

    private RingPosition FindFullestRange()
    {
        var rightRanges = LiveTreeComparison.GetTreeSummaries(_session, pair.Right).Select(tree => tree.Range);
        var shared = LiveTreeComparison.GetTreeSummaries(_session, pair.Left)
            .IntersectBy(rightRanges, tree => tree.Range);
        return shared.MaxBy(tree => tree.KeyCount)?.Range.End ?? default;
    }
}
