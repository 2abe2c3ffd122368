using DynamoKv.Web.Components.Viewing;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Web;

namespace DynamoKv.Web.Components.Ring;

/// <summary>The ring as a picture. Paints only what a <see cref="RingLayout"/> says, as its table twin does.</summary>
public sealed partial class RingPicture
{
    /// <summary>With more nodes slips lose their words: they would lie on each other.</summary>
    private const int MostWithWords = 10;

    private const double MostReach = 20;

    private RingLayout? _painted;
    private NodeId? _paintedNode;
    private Key? _paintedKey;
    private bool _isChanged = true;
    private bool _hasOwnership;
    private bool _hadOwners;
    private RingPointer _pointer;

    /// <summary>The keys in force.</summary>
    [CascadingParameter]
    public KeyboardMap Keys { get; set; } = KeyboardMap.Standard;

    /// <summary>The ring whose tokens are drawn.</summary>
    [Parameter, EditorRequired]
    public HashRing Ring { get; set; } = null!;

    /// <summary>What to show.</summary>
    [Parameter, EditorRequired]
    public RingLayout Scene { get; set; } = null!;

    /// <summary>The virtual time of the scene.</summary>
    [Parameter]
    public Instant Now { get; set; }

    /// <summary>The node that is acted on.</summary>
    [Parameter]
    public NodeId? SelectedNode { get; set; }

    /// <summary>Whether the places of the nodes are shown while nobody asks whose they are: that they are many, and mixed.</summary>
    [Parameter]
    public bool HasPlaces { get; set; }

    /// <summary>Whether it begins with who owns what; whoever looks may switch that off and on.</summary>
    [Parameter]
    public bool HasOwners { get; set; }

    /// <summary>Where its own switches appear: in the <see cref="RingLegend"/> that has the same section.</summary>
    [Parameter]
    public object Section { get; set; } = RingLegend.OnlyRing;

    /// <summary>A node was chosen.</summary>
    [Parameter]
    public EventCallback<NodeId> NodeSelected { get; set; }

    /// <summary>A key was chosen.</summary>
    [Parameter]
    public EventCallback<Key> KeySelected { get; set; }

    /// <summary>The ring is to be shown as if every node had so many places; null: as it is.</summary>
    [Parameter]
    public EventCallback<int?> PlacesSupposed { get; set; }

    private string Label => TextTemplate.Fill(
        Scene.Nodes.Length == 1 ? PlayText.RingLabelAlone : PlayText.RingLabel, Scene.Nodes.Length, ConditionText.Keys(Scene.KeyCount), TextTemplate.Seconds(Now));

    /// <summary>From each node that gives ranges away to the node that gets them.</summary>
    private IEnumerable<(NodeMark From, NodeMark To)> TransferLines =>
        from transfer in Scene.Transfers
        let source = Scene.Nodes.FirstOrDefault(mark => mark.View.Id == transfer.Source)
        let target = Scene.Nodes.FirstOrDefault(mark => mark.View.Id == transfer.Target)
        where source is not null && target is not null
        select (source, target);

    private KeyMark? SelectedMark => Scene.Keys.FirstOrDefault(key => key.IsSelected);

    /// <summary>The ring that is drawn: the cluster's own, or what it would be with another number of places.</summary>
    private HashRing Shown => Scene.Supposed ?? Ring;

    private bool IsPossible => Scene.Supposed is not null;

    /// <summary>How fine the ring is drawn, and its bands.</summary>
    private RingFacts Facts => RingFacts.Of(Shown);

    /// <summary>The bands of the ring that is to come; null: none is.</summary>
    private RingFacts? NextFacts => Scene.Next is { } next ? RingFacts.Of(next) : null;

    /// <summary>What is pointed at; else that the ring is not the cluster's own.</summary>
    private string? Line => IsPossible ? string.Join(' ', new[] { RingLook.Supposed(Ring, Shown), _pointer.Words(Shown, Scene) }.OfType<string>()) : _pointer.Words(Shown, Scene);

    /// <summary>Whether the line says that the ring is not the cluster's own: until something is pointed at.</summary>
    private bool IsSupposed => IsPossible && _pointer == default;

    /// <inheritdoc/>
    protected override void OnParametersSet()
    {
        _isChanged |= Scene != _painted || SelectedNode != _paintedNode;
        var key = SelectedMark?.Key;
        _pointer = key == _paintedKey ? _pointer : default; // what was pointed at before is not what is looked at now
        _paintedKey = key;
        _painted = Scene;
        _paintedNode = SelectedNode;
        if (HasOwners != _hadOwners)
        {
            _hadOwners = HasOwners;
            ShowOwnership(HasOwners);
        }
    }

    /// <inheritdoc/>
    protected override bool ShouldRender() => _isChanged;

    /// <inheritdoc/>
    protected override void OnAfterRender(bool firstRender) => _isChanged = false;

    private void Point(RingPointer pointer)
    {
        _isChanged |= pointer != _pointer;
        _pointer = pointer;
    }

    private void ShowOwnership(bool isShown) => (_hasOwnership, _isChanged) = (isShown, true);

    private Task Suppose(int? places)
    {
        (_pointer, _hasOwnership, _isChanged) = (default, true, true);
        return PlacesSupposed.InvokeAsync(places);
    }

    /// <summary>Whether the walk meets a mark, taken or not; without a walk all marks are alike.</summary>
    private bool IsPassed(TokenMark mark) =>
        Scene.Walk.IsEmpty || Scene.Walk.Any(step => step.Token.Position == mark.Token.Position);

    private static double Degrees(KeyMark key) => Math.Round(RingGeometry.TurnOf(key.Position) * 360, 1);

    /// <summary>How far around its mark a key can be hit: 24 pixels wide in a small picture, unless another one is near.</summary>
    private double ReachOf(KeyMark key)
    {
        var near = Scene.Keys.Where(other => other.Key != key.Key).Select(other => KeyCrowd.Distance(other, key)).DefaultIfEmpty(MostReach * 2).Min();
        return Math.Clamp(near / 2, KeyCrowd.Reach, MostReach);
    }

    private static string LabelOf(KeyMark key)
    {
        if (key.PreferenceList.IsEmpty)
        {
            return TextTemplate.Of(key.Key);
        }

        var label = TextTemplate.Fill(PlayText.KeyDotLabel, key.Key, string.Join(" → ", key.PreferenceList));
        return key.IsMoving ? label + ". " + TextTemplate.Fill(RingText.MovesTo, string.Join(" → ", key.NextList)) : label;
    }

    private static string Share(double share) => share.ToString("0.##", CultureInfo.InvariantCulture);

    private static string Text(double coordinate) => coordinate.ToString("0.#", CultureInfo.InvariantCulture);

    private Task OnKeyDot(KeyboardEventArgs pressed, Key key) =>
        pressed.Key is "Enter" or " " ? KeySelected.InvokeAsync(key) : Task.CompletedTask;
}
