using DynamoKv.Engine.Lessons.Steps;
using DynamoKv.Engine.Projections.Merkle;
using DynamoKv.Engine.Simulation;
using DynamoKv.Web.UI.Shared.Interop;

namespace DynamoKv.Web.UI.Views.Merkle;

/// <summary>Shows two replicas' Merkle trees for a shared range, and steps through their comparison.</summary>
public sealed partial class MerkleTreesView : IDisposable
{
    private readonly ComponentLifetime _lifetime = new();
    private readonly SimulatedTreeComparison _simulated = new();
    private readonly LiveTreeComparison _live;
    private readonly IncrementalLogProjection<ImmutableList<ExchangeProgress>> _exchanges =
        new(() => [], ExchangeProgress.Apply);

    private ElementReference _picture;
    private ExchangeProgress? _runningExchange;
    private (string Members, int Replicas) _placement;
    private ReplicaPair? _pair;
    private Selection _previousSelection = Selection.None;
    private int? _stepLimit; // Null shows every step.
    private bool _wasClusterEmpty; // True if the pair was chosen before any key was stored.
    private bool _isUserChoice; // True if the user chose the pair or the range.

    public MerkleTreesView() => _live = new LiveTreeComparison(_lifetime.Token);

    [Parameter, EditorRequired]
    public ViewContext Context { get; set; } = null!;

    /// <summary>Restricts the actions that the page allows. Null allows all actions.</summary>
    [CascadingParameter]
    public LessonActionGate? Gate { get; set; }

    [CascadingParameter]
    private LinkedTrees? LinkedTrees { get; set; }

    private bool CanRepairOnStage => Gate is null ? Context.HasTools : Gate.GetDenialReason(ActKind.Repair) is null;

    private ImmutableArray<ViewOption> MemberOptions =>
        [.. Context.Session.PlacementAt(Context.Cursor).Current.Members.Select(member => ViewOption.ForNode(member.Id))];

    private ImmutableArray<ViewOption> RangeOptions => Context.IsLive
        ? [.. _live.RangeLabels.Select((label, index) => ViewOption.ForNumber(index, label))]
        : [.. _simulated.RangeOptions.Select(option => ViewOption.ForNumber(option.Index, option.Label))];

    private ReplicaPairFinder Finder => new(Context);

    private bool NeedsRepair => Comparison?.Cells[0].IsEqual == false && _simulated.Exchange is null;

    private bool OffersRepair => Gate is null && NeedsRepair
        && Context is { IsOnStage: false, HasTools: true, CommandsDisabledReason: null };

    private MerkleMatch? Comparison => Context.IsLive ? _live.Comparison : _simulated.RangeComparison;

    private int VisibleStepCount => Math.Min(_stepLimit ?? int.MaxValue, Comparison?.Steps.Length ?? 0);

    private bool AreTreesEqual => Comparison is { } match && match.Cells[0].IsEqual && VisibleStepCount > 0;

    /// <inheritdoc/>
    public void Dispose()
    {
        LinkedTrees?.FindPair -= GetTreesForLink;
        _lifetime.Cancel();
        _lifetime.Dispose();
    }

    /// <inheritdoc/>
    protected override void OnInitialized() => LinkedTrees?.FindPair += GetTreesForLink;

    /// <inheritdoc/>
    protected override async Task OnParametersSetAsync()
    {
        var (finder, selection) = (Finder, Context.Selection with { Key = Context.Key });
        var members = Context.Session.PlacementAt(Context.Cursor).Current.Members.Select(member => member.Id);
        var placement = (string.Join(' ', members), Context.Options.Quorum.N);

        // After a join or a change of N, the key can have other replicas and another range.
        var keyChanged = selection.Key != _previousSelection.Key || placement != _placement
            || (_wasClusterEmpty && finder.FirstStoredKey is not null);
        var nodesChanged = (selection.Node, selection.ComparedNode) != (_previousSelection.Node, _previousSelection.ComparedNode);
        (_previousSelection, _placement) = (selection, placement);
        _stepLimit = Context.IsOnStage ? null : _stepLimit;
        if (_pair is null || keyChanged || (nodesChanged && (finder.SelectedPair is not null || !Context.IsOnStage)))
        {
            _pair = finder.SelectedPair ?? (_pair is null ? finder.LinkedPair : null) ?? finder.FindDefault();
            _stepLimit = null;
            _wasClusterEmpty = finder.FirstStoredKey is null;
            _isUserChoice = finder.SelectedPair is not null;
        }

        if (_pair is not { } pair)
        {
            return;
        }

        if (Context.IsLive)
        {
            await CompareLiveAsync(finder, pair, resetRange: keyChanged);
            return;
        }

        // Until the user chooses a pair, follow an exchange that is about to repair the key.
        var running = Context.HasInferredMessages
            ? []
            : Context.Project(_exchanges, nameof(ExchangeProgress), exchanges => exchanges.Count);
        var repair = _isUserChoice ? null : running.Find(exchange => finder.DisagreeOnKey(exchange.Pair));
        CompareSimulated(repair is null || repair.IsBetween(pair) ? pair : repair.Pair, resetRange: keyChanged);

        // Likewise, switch from equal trees to trees that differ.
        if (!_isUserChoice && _stepLimit is null && Comparison?.Cells[0].IsEqual != false
            && finder.FindDivergent(skipKeysInFlight: Context.State.IsPlaying) is { } divergent)
        {
            CompareSimulated(divergent, resetRange: true);
        }

        _runningExchange = running.Find(exchange => exchange.IsBetween(_pair.Value));
    }

    private Task CompareLiveAsync(ReplicaPairFinder finder, ReplicaPair pair, bool resetRange)
    {
        var divergent = !_isUserChoice && AreTreesEqual ? finder.FindReportedDifference() : null;
        var reachable = _isUserChoice || finder.AreBothUp(pair) ? pair : finder.FindDefault();
        _pair = divergent ?? reachable ?? pair;
        return _live.UpdateAsync(
            Context.Session, _pair.Value, finder.FocusPosition, resetRange || divergent is not null || _pair != pair,
            preferDiffering: Context.Selection.Key is null || Context.IsOnStage);
    }

    private void CompareSimulated(ReplicaPair pair, bool resetRange)
    {
        _pair = pair;
        _simulated.Update(Context, pair, resetRange);
        if (Comparison?.Cells[0].IsEqual == true)
        {
            _stepLimit = null; // Comparing equal trees takes only one step.
        }
    }

    private Task SelectNodeAsync(bool isLeft, string name)
    {
        var node = new NodeId(name);
        var pair = isLeft ? _pair!.Value.WithLeft(node) : _pair!.Value.WithRight(node);
        (_pair, _stepLimit, _isUserChoice) = (pair, null, true);
        _live.ResetRange();

        // Also update the page's selection, so that selecting the previous pair again is detected as a change.
        Context.Host.Select(Context.Selection with { Node = pair.Left, ComparedNode = pair.Right });
        return OnParametersSetAsync();
    }

    private Task SelectRangeAsync(string value)
    {
        var index = int.Parse(value, CultureInfo.InvariantCulture);
        (_stepLimit, _isUserChoice) = (null, true);
        if (Context.IsLive)
        {
            _live.SelectRange(index);
            return FetchAsync();
        }

        _simulated.SelectRange(index);
        return Task.CompletedTask;
    }

    private Task FetchAsync() => _live.FetchAsync(Context.Session, _pair!.Value, Finder.FocusPosition);

    /// <summary>Takes the focus from a button that disappears once its action has taken effect.</summary>
    private ValueTask FocusPictureAsync() =>
        SafeJsInterop.TryInvokeAsync(() => _picture.FocusAsync(preventScroll: true));

    private async Task CrashAsync(NodeId node)
    {
        await FocusPictureAsync();
        Context.Host.ApplyAction(new CrashAction(node, CrashLoss.Memory));
    }

    private async Task RepairAsync(ReplicaPair pair)
    {
        await FocusPictureAsync();

        // A simulation fast-forwards while a caller waits for a command. An action plays at the run's speed.
        var command = new NodeCommand.ExchangeWith(default, pair.Right);
        if (Context is { CanApplyActions: true, IsLive: false })
        {
            Context.Host.ApplyAction(new CommandAction(pair.Left, command));
            return;
        }

        await Context.Host.SendCommandAsync(pair.Left, command);
    }

    private MerkleScene CreateScene(MerkleMatch match, ReplicaPair pair) =>
        new(match, VisibleStepCount, pair, Context.Key, Context.Selection.Node)
        {
            UnreachableNote = DescribeUnreachable(match),
            Exchange = _runningExchange is { } exchange && _stepLimit is null && !match.Cells[0].IsEqual
                && exchange.Ranges == _simulated.AllRangesComparison?.Ranges.Length
                ? (exchange, _simulated.RangeIndex)
                : null,
        };

    private ReplicaPair? GetTreesForLink(ViewerState pageState)
    {
        // The link opens at the page's cursor, which can be ahead of this view's last render.
        var finder = new ReplicaPairFinder(Context with { State = pageState });
        return _pair == (finder.SelectedPair ?? finder.FindDefault()) ? null : _pair;
    }

    private void ShowSteps(int? limit) => _stepLimit = limit;

    /// <summary>The key to offer for corruption: the selected key, or else the node's first key in the range.</summary>
    private Key? ChooseKeyToCorrupt(NodeId node)
    {
        var rows = Context.Snapshot.Nodes.GetValueOrDefault(node)?.Rows;
        return Context.Key is { } selected && rows?.ContainsKey(selected) == true ? selected
            : _simulated.SelectedRange is { Range: var range }
                ? rows?.Keys.Where(key => range.Contains(RingPosition.OfKey(key))).Cast<Key?>().FirstOrDefault()
                : null;
    }

    /// <summary>Returns the replica that is down, if any. Its tree is available only in a simulation.</summary>
    private NodeId? FindDownNode(ReplicaPair pair) => Context.IsLive ? null : new NodeId?[] { pair.Left, pair.Right }
        .FirstOrDefault(node => Context.Snapshot.Nodes.GetValueOrDefault(node!.Value)?.Condition == NodeCondition.Down);

    private string? DescribeUnreachable(MerkleMatch match) => Finder.FindUnreachable(match.Cells[0].Range) switch
    {
        [] => null,
        [var node] => TextTemplate.Format(MerkleText.UnreachableOne, node),
        var nodes => TextTemplate.Format(MerkleText.UnreachableMany, TextTemplate.FormatList(nodes)),
    };

    private string DescribeMissingTrees(ReplicaPair pair) => _live.IsFetching ? MerkleText.Requesting
        : Context.IsLive ? TextTemplate.Format(MerkleText.NoTrees, pair.Left, pair.Right)
        : MerkleText.NoPair;

    /// <summary>Describes the displayed range, and the other ranges too, so that equal trees cannot mislead.</summary>
    private string DescribeDifferences(MerkleMatch match, ReplicaPair pair)
    {
        var elsewhere = _simulated.DifferingKeysElsewhere;
        var template = !Context.IsLive ? elsewhere == 0 ? MerkleText.Summary : MerkleText.SummaryOfRange
            : match.Cells[0].IsEqual ? MerkleText.NowSame
            : MerkleText.NowDiffers;
        var range = _simulated.RangeOptions.FirstOrDefault(option => option.Index == _simulated.RangeIndex).Label;
        var summary = TextTemplate.Format(template, pair.Left, pair.Right, range);
        return elsewhere == 0 ? summary : summary + " " + TextTemplate.Format(
            elsewhere == 1 ? MerkleText.ElsewhereOne : MerkleText.ElsewhereMany, elsewhere);
    }

    private string Summarize(MerkleMatch match, ReplicaPair pair)
    {
        if (Context.IsCompact && AreTreesEqual && Finder.FindUnreachable(match.Cells[0].Range) is [_, ..] unreachable)
        {
            return TextTemplate.Format(MerkleText.BriefUnreachable, TextTemplate.FormatList(unreachable));
        }

        var count = _simulated.SelectedRange?.DifferingKeys;
        var brief = match.Cells[0].IsEqual
            ? MerkleText.BriefSame
            : count switch { null => MerkleText.BriefDiffers, 1 => MerkleText.BriefOne, _ => MerkleText.BriefMany };
        return Context.IsCompact ? TextTemplate.Format(brief, pair.Left, pair.Right, count)
            : Context.IsOnStage ? DescribeOnStage(match, pair)
            : DescribeResult(match, pair);
    }

    private (Drawing, Extent) Paint(MerkleScene scene, Extent size) => new MerklePainter(scene, size)
        .Paint(range => MerkleLeafLabel.Create(
            _simulated.Exchange?.StartSnapshot ?? Context.Snapshot, scene.Pair, range,
            Context.Options.VersionMode));

    /// <summary>Counts the differing keys in all shared ranges, and names a key only if it is the only one.</summary>
    private string DescribeOnStage(MerkleMatch match, ReplicaPair pair) =>
        _simulated.AllRangesComparison?.DifferingKeys switch
        {
            0 => TextTemplate.Format(MerkleText.StageSame, pair.Left, pair.Right),
            > 1 and var count => TextTemplate.Format(
                MerkleText.StageMany, pair.Left, pair.Right, count, _simulated.SelectedRange?.DifferingKeys),
            _ => DescribeDifferences(match, pair),
        };

    private string DescribeResult(MerkleMatch match, ReplicaPair pair)
    {
        // After a repair, the event's caption states the actual cost for all ranges. An estimate would contradict it.
        var showsCost = NeedsRepair && VisibleStepCount == match.Steps.Length;
        string?[] sentences =
        [
            DescribeDifferences(match, pair),
            DescribeUnreachable(match),
            showsCost ? DescribeCost(match.Steps[^1].Bytes) : null,
            _simulated.Exchange?.StartSnapshot is null ? null : MerkleText.WhenCompared,
            FindDownNode(pair) is { } down ? TextTemplate.Format(MerkleText.Down, down) : null,
        ];
        return string.Join(' ', sentences.OfType<string>());
    }

    private string DescribeCost(long hashBytes)
    {
        var copyBytes = _simulated.SelectedRange?.CopyBytes ?? 0;
        var template = copyBytes == 0 ? MerkleText.CostHashesOnly
            : hashBytes < copyBytes ? MerkleText.Cost
            : MerkleText.CostMore;
        return TextTemplate.Format(template, hashBytes, copyBytes);
    }

    private string DescribeStep(MerkleMatch match, int completed, ReplicaPair pair)
    {
        var step = MerkleLabels.FormatStep(match, completed, pair.Left, pair.Right);
        return completed > 0 && FindDownNode(pair) is { } down
            ? TextTemplate.Format(MerkleText.WhenUp, down, step)
            : step;
    }
}
