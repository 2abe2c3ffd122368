// Collects what the pages and commands say about a cluster, each statement with the way to try it.
using System.Text.RegularExpressions;
using DynamoKv.Tests.UI.Views;
using DynamoKv.Web.Sessions.Monitoring;
using DynamoKv.Web.UI.Cluster;
using DynamoKv.Web.UI.Player.Runs;
using DynamoKv.Web.UI.Views;
using DynamoKv.Web.UI.Views.Topology;

namespace DynamoKv.Tests.UI.Cluster.Statements;

/// <summary>One claim of a page or a command.</summary>
/// <param name="Kind">The source of the statement, and what it claims.</param>
/// <param name="Holds">Tries the statement. Returns null if the state does not allow that.</param>
internal sealed record ProductStatement(string Kind, string Text, Func<StatementTrial, bool?> Holds);

/// <summary>Reads the sentences that a user reads, so that a mistake in the wording is found too.</summary>
internal sealed partial class ProductStatements(RandomClusterState state, TimeProvider time)
{
    private static readonly OperationKind[] BothKinds = [OperationKind.Get, OperationKind.Put];

    private IClusterSession Session => state.Session;

    /// <summary>The sequence is lazy, because a plan changes the state. Try each statement before the next.</summary>
    public IEnumerable<ProductStatement> Collect() => state.Running is [] ? []
        : FromTopology().Concat(FromDashboard()).Concat(FromStatus()).Concat(FromWait()).Concat(FromPlan());

    private IEnumerable<ProductStatement> FromTopology()
    {
        using var viewer = new RunViewer(Session, time, startAt: long.MaxValue);
        var selection = new Selection { Key = Key.Of(RandomClusterState.ShownKey) };
        var context = new ViewContext(Session, viewer.State, selection, new RecordingViewHost());
        var network = new TopologyNetwork(context, state.Head);
        var groups = new TopologyScene(context, state.Head, network, new(1200, 700), hasDropZone: false).Groups;
        foreach (var (side, verdict) in network.Sides.Zip(groups, (side, group) => (side, group.Verdict)))
        {
            foreach (var (kind, verb) in BothKinds.Zip(["read", "write"]))
            {
                if (ParseVerdict(verdict?.Text ?? "", verb) is { } can)
                {
                    var claim = new ProductStatement(
                        $"Topology: {(can ? "can" : "cannot")} {verb}", $"{side[0]}: {verdict}",
                        trial => trial.TryKeys(FindEntries(trial, side), [RandomClusterState.ShownKey], kind)
                            .TrueForAll(result => result.Succeeded == can));
                    yield return can && verdict?.Condition is not null ? OnceDetected(claim) : claim;
                }
            }
        }

        var summary = !network.IsClean || network.Exceptions.Any(link => link.IsBlocked) ? ""
            : new PartitionAvailability(context, state.Head).Describe(network.Sides) ?? "";
        var awaitsDetection = summary.Contains(TopologyText.Undetected, StringComparison.Ordinal);
        foreach (var claim in FromTopologySummary(summary))
        {
            yield return awaitsDetection ? OnceDetected(claim) : claim;
        }
    }

    private static IEnumerable<ProductStatement> FromTopologySummary(string summary)
    {
        if (summary.Contains(TopologyText.AllSidesAvailable, StringComparison.Ordinal))
        {
            yield return EveryRequestSucceeds("Topology: every side", summary, trial => trial.Members);
        }

        foreach (Match shares in SharesPattern().Matches(summary))
        {
            yield return Share(shares, OperationKind.Get, shares.Groups["reads"].Value);
            yield return Share(shares, OperationKind.Put, shares.Groups["writes"].Value);
        }
    }

    private IEnumerable<ProductStatement> FromDashboard()
    {
        var model = new DashboardModel(Session);
        model.Update(Session.Current);
        var text = model.Health.Text;
        if (text.Contains(DashboardText.AllKeysAvailable, StringComparison.Ordinal))
        {
            yield return EveryRequestSucceeds("Dashboard: every key", text, trial => trial.Members);
        }

        foreach (var failure in Failures("Dashboard", text, trial => trial.Members))
        {
            yield return failure;
        }

        if (text.Contains(DashboardText.CanStop, StringComparison.Ordinal))
        {
            yield return StopIsSafe("Dashboard: can stop", text, PickNodes(1));
        }
    }

    private IEnumerable<ProductStatement> FromStatus()
    {
        if (Session.Scenario!.Cluster.Profile != ProtocolProfile.Production)
        {
            yield break; // Only real nodes write this text.
        }

        var viewer = PickNodes(1)[0];
        var text = string.Join(' ', ClusterStatusText.GetLines(Session, state.Head, viewer));
        foreach (var failure in Failures("Status", text, _ => [viewer]))
        {
            yield return failure;
        }

        if (TooFewPattern().Match(text) is { Success: true } tooFew)
        {
            yield return new("Status: too few members", $"{viewer}: {text}", trial =>
                trial.TryEveryRange([viewer], ParseKinds(tooFew.Groups["kinds"].Value)).AllFailed);
        }

        foreach (var lost in ParseNodes(ForgetPattern().Match(text).Groups["nodes"].Value))
        {
            yield return new("Status: forget", $"{viewer}, {lost}: {text}", trial =>
                (!text.Contains("'admin clear'", StringComparison.Ordinal)
                    || trial.IsAccepted(viewer, new NodeCommand.ClearPlan(0)))
                && trial.IsAccepted(viewer, new NodeCommand.ForgetMember(0, lost, By: null)));
        }
    }

    // These are the calls of GET /api/v1/status, whose fields 'admin wait' passes on.
    private IEnumerable<ProductStatement> FromWait()
    {
        var statuses = StopSafety.GetStatuses(Session, state.Head);
        var forecast = StopForecast.Create(Session, state.Head, statuses);
        if (StopSafety.FindBlockers(statuses, Session.Now) is [] && forecast.FindWarning() is null)
        {
            yield return StopIsSafe("Wait: no warning", "No blocker and no warning.", PickNodes(1));
        }

        var down = state.Head.Nodes.Keys.Except(state.Running).Where(_ => state.Random.NextBool(0.7));
        ImmutableSortedSet<NodeId> named = [.. PickNodes(1 + state.Random.NextInt32(2)), .. down];
        var check = forecast.Check(named, StopSafety.FindBlockers(statuses, Session.Now, named));
        if (check.Verdict == StopVerdict.Safe)
        {
            yield return StopIsSafe("Wait: safe", check.Message, [.. named]);
        }
        else if (check.Verdict == StopVerdict.Never && statuses.Values.All(node => node?.Placement?.Next is null))
        {
            yield return new("Wait: never", check.Message, trial => Stop(trial, [.. named]).SomeFailed);
        }
    }

    private IEnumerable<ProductStatement> FromPlan()
    {
        var (planner, leaving) = (PickNodes(1)[0], state.Random.Shuffled(state.Head.Nodes.Keys)[0]);
        state.Apply(new CommandAction(planner, new NodeCommand.StageLeave(0, leaving)));
        if (Session.GetNodeStatus(planner) is not { Membership.Plan: { } plan } status)
        {
            yield break;
        }

        var text = ChangeWarnings.Review(Session, status, plan).Warning;
        foreach (Match claim in PlanPattern().Matches(text))
        {
            var fails = claim.Groups["fails"].Success;
            yield return new($"Plan: {(fails ? "fail" : "continue")}", $"{planner}: {text}", trial =>
            {
                if (!trial.IsAccepted(planner, new NodeCommand.CommitPlan(0)))
                {
                    return null;
                }

                trial.Wait(TimeSpan.FromSeconds(6));
                var results = trial.TryEveryRange([planner], ParseKinds(claim.Groups["kinds"].Value));
                var isPending = trial.Run.Inspect(planner)?.Placement?.Next is not null;
                return !isPending ? null : fails ? results.SomeFailed : results.AllSucceeded;
            });
        }
    }

    private static IEnumerable<ProductStatement> Failures(
        string source, string text, Func<StatementTrial, NodeId[]> findEntries) =>
        from Match claim in FailurePattern().Matches(text)
        from kind in ParseKinds(claim.Groups["kinds"].Value)
        let isTotal = claim.Groups["none"].Success
        select new ProductStatement($"{source}: {(isTotal ? "no key" : "some keys")}", $"{kind}: {text}", trial =>
        {
            var entries = claim.Groups["nodes"].Success ? ParseNodes(claim.Groups["nodes"].Value) : findEntries(trial);
            var results = trial.TryEveryRange(entries, kind);
            return isTotal ? results.AllFailed : results.SomeFailed;
        });

    private static ProductStatement Share(Match sentence, OperationKind kind, string share) =>
        new("Topology: share", $"{kind}: {sentence.Value}", trial =>
        {
            var entries = FindEntries(trial, ParseNodes(sentence.Groups["nodes"].Value));
            if (entries is [] || !int.TryParse(share.Split(' ')[^1].TrimEnd('%'), out var percent))
            {
                return null;
            }

            var results = trial.TryEveryRange(entries, kind);
            return share switch
            {
                "100%" => results.AllSucceeded,
                "0%" => results.AllFailed,
                ['a', ..] => results.Percent >= percent - 0.1,
                _ => Math.Abs(results.Percent - percent) <= 1,
            };
        });

    // A statement is about the present ring, so it is not tried if the ring changes during the wait.
    private static ProductStatement OnceDetected(ProductStatement claim) =>
        new($"{claim.Kind} once detected", claim.Text, trial =>
        {
            long?[] GetEpochs() => [.. trial.Run.Nodes.Select(node => trial.Run.Inspect(node)?.Placement?.Epoch)];
            var before = GetEpochs();
            trial.Wait(RandomClusterState.SettleTime);
            return GetEpochs().SequenceEqual(before) ? claim.Holds(trial) : null;
        });

    private static ProductStatement EveryRequestSucceeds(
        string kind, string text, Func<StatementTrial, NodeId[]> findEntries) =>
        new(kind, text, trial => trial.TryEveryRange(findEntries(trial), BothKinds).AllSucceeded);

    private static ProductStatement StopIsSafe(string kind, string text, NodeId[] nodes) =>
        new(kind, $"{string.Join(',', nodes)}: {text}", trial => Stop(trial, nodes).AllSucceeded);

    private static StatementTrial.RangeResults Stop(StatementTrial trial, NodeId[] nodes)
    {
        foreach (var node in nodes.Where(trial.Run.IsUp))
        {
            trial.Run.Apply(new CrashAction(node, CrashLoss.Memory));
        }

        trial.Wait(RandomClusterState.SettleTime);
        return trial.TryEveryRange(trial.Members, BothKinds);
    }

    // A node that knows that it is not a member serves no clients.
    private static NodeId[] FindEntries(StatementTrial trial, IEnumerable<NodeId> side) =>
        [.. side.Where(node => !trial.Run.IsPaused(node) && trial.Run.Inspect(node)?.IsMember == true)];

    private NodeId[] PickNodes(int count) => [.. state.Random.Shuffled(state.Running).Take(count)];

    private static bool? ParseVerdict(string verdict, string verb) => VerdictPattern().Match(verdict) switch
    {
        { Success: false } => null,
        var match when match.Groups["verbs"].Value.Contains(verb, StringComparison.Ordinal) =>
            !match.Groups["not"].Success,
        var match => match.Groups["only"].Success ? false : null,
    };

    private static OperationKind[] ParseKinds(string words) =>
    [
        .. BothKinds.Where(kind => words.Contains(kind == OperationKind.Get ? "read" : "writ", StringComparison.OrdinalIgnoreCase)),
    ];

    private static NodeId[] ParseNodes(string names) =>
        [.. NodePattern().Matches(names).Select(name => new NodeId(name.Value))];

    [GeneratedRegex(@"\b[A-Z]\d*\b")]
    private static partial Regex NodePattern();

    [GeneratedRegex("Can(?<not>not)? (?<only>only )?(?<verbs>read and write|read or write|read|write) ")]
    private static partial Regex VerdictPattern();

    [GeneratedRegex("The side with (?<nodes>.+?) can still read (?<reads>.+?) of the keys and write (?<writes>.+?) of")]
    private static partial Regex SharesPattern();

    [GeneratedRegex(@"((?<none>[Nn]o key can)|[Ss]ome keys cannot) be (?<kinds>read or written|read|written)( through (?<nodes>[^.]+))?")]
    private static partial Regex FailurePattern();

    [GeneratedRegex("Too few members are reachable for (?<kinds>.+?) with")]
    private static partial Regex TooFewPattern();

    [GeneratedRegex(@"Start (?<nodes>[^.]+)\. (If it|For each one that) is permanently lost, run 'admin forget")]
    private static partial Regex ForgetPattern();

    [GeneratedRegex("(?<kinds>Reads and writes|Reads|Writes) (will continue|(?<fails>of some or all keys will fail))")]
    private static partial Regex PlanPattern();
}
