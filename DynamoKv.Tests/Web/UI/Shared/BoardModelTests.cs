// Tests how the diagram model adds, removes, moves and renders items.
using DynamoKv.Web.UI.Shared.Board;

namespace DynamoKv.Tests.UI.Shared;

public sealed class BoardModelTests
{
    private readonly BoardModel _board = new();

    [Fact]
    public void Live_updates_do_not_interrupt_a_drag()
    {
        _board.SetContents([CreateBox("a", 0), CreateBox("b", 100)], [new TestLink("a", "b")]);
        var (a, b) = (_board.ForegroundNodes[0], _board.ForegroundNodes[1]);
        Assert.Equal((20, 100), GetLinkEndpoints());

        _board.Drag("b", 200, 0);
        Assert.Equal((20, 200), GetLinkEndpoints());
        _board.SetContents([CreateBox("a", 0) with { Label = "new" }, CreateBox("b", 100) with { Label = "new" }], [new TestLink("a", "b")]);
        Assert.Equal((0, 200), (a.Position.X, b.Position.X));

        _board.TryDrop("b", 210, 0);
        _board.SetContents([CreateBox("a", 0), CreateBox("b", 100)], [new TestLink("a", "b")]);
        Assert.Equal((20, 100), GetLinkEndpoints());
        Assert.Same(b, _board.ForegroundNodes[1]);
    }

    [Fact]
    public void Only_changed_items_are_rendered_again()
    {
        _board.SetContents([CreateBox("a", 0), CreateBox("b", 100), CreateBox("c", 200)], [new TestLink("a", "b"), new TestLink("b", "c")]);
        List<string> rendered = [];
        foreach (var node in _board.ForegroundNodes)
        {
            node.Changed += model => rendered.Add(model.Id);
        }

        foreach (var wire in _board.Links)
        {
            wire.Changed += model => rendered.Add(model.Id);
        }

        _board.SetContents([CreateBox("a", 0), CreateBox("b", 100), CreateBox("c", 200)], [new TestLink("a", "b"), new TestLink("b", "c")]);
        Assert.Empty(rendered);
        _board.SetContents([CreateBox("a", 0) with { Label = "new" }, CreateBox("b", 100), CreateBox("c", 200)], [new TestLink("a", "b"), new TestLink("b", "c")]);
        Assert.Equal(["a"], rendered);
        rendered.Clear();
        _board.SetContents([CreateBox("a", 0) with { Label = "new" }, CreateBox("b", 100), CreateBox("c", 250)], [new TestLink("a", "b"), new TestLink("b", "c")]);
        Assert.Equal(["b-c", "c"], rendered.Distinct().Order());
    }

    [Fact]
    public void Links_are_removed_and_restored_with_their_item()
    {
        _board.SetContents([CreateBox("a", 0), CreateBox("b", 100)], [new TestLink("a", "b")]);
        _board.SetContents([CreateBox("a", 0)], []);
        Assert.Empty(_board.Diagram.Links);
        _board.SetContents([CreateBox("a", 0), CreateBox("b", 100)], [new TestLink("a", "b")]);
        Assert.Single(_board.Diagram.Links);
        Assert.Equal((20, 100), GetLinkEndpoints());
    }

    [Fact]
    public void An_immovable_item_ignores_drag_events()
    {
        _board.SetContents([CreateBox("a", 10) with { IsMovable = false }], []);
        _board.Drag("a", 50, 50);
        _board.Drag("nobody", 50, 50);
        Assert.False(_board.TryDrop("a", 50, 50));
        Assert.Equal(10, _board.ForegroundNodes[0].Position.X);
    }

    private static Box CreateBox(string id, double x) => new(id, x) { IsMovable = true };

    private (double From, double To) GetLinkEndpoints()
    {
        var path = Assert.Single(_board.Links).Path!.PathData;
        var numbers = path.Split('M', 'L', ' ').Where(part => part.Length > 0).Select(part => double.Parse(part, CultureInfo.InvariantCulture)).ToArray();
        return (Math.Round(numbers[0]), Math.Round(numbers[2]));
    }

    private sealed record Box(string Id, double X) : BoardItem(Id, X, 0, 20, 20)
    {
        public string Label { get; init; } = "";
    }

    private sealed record TestLink(string From, string To) : BoardLink($"{From}-{To}", From, To);
}
