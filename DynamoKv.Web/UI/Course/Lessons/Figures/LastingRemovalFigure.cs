namespace DynamoKv.Web.UI.Course.Lessons.Figures;

/// <summary>Compares two merges of a cart: a union undoes a removal, and an observed-remove set keeps it.</summary>
/// <remarks>The static site does not include the client's set, so a test compares these carts with it.</remarks>
internal static class LastingRemovalFigure
{
    private static readonly Item Milk = new("milk", "a1");
    private static readonly Item Eggs = new("eggs", "b1");

    public static IdeaFigure Figure { get; } = IdeaFigure.Still(Paint);

    private static void Paint(FigureCanvas canvas)
    {
        var drawing = canvas.Drawing;
        drawing.Rect(new Bounds(114, 1, 112, 26), "hollow ink-muted", 6);
        PaintItems(drawing, new(drawing.Text(new(122, 14), FigureText.Cart, PictureFont.SmallBold) + 6, 14), [Milk]);
        canvas.Rows.Add((FigureText.Cart, Milk.ToString()));
        drawing.Arrow(new(150, 28), new(104, 42), "");
        drawing.Arrow(new(190, 28), new(236, 42), "");

        PaintCart(canvas, new(1, 44, 164, 62), FigureText.LaptopRemoves, [], [FigureText.LaptopHasSeen]);
        PaintCart(canvas, new(175, 44, 164, 62), FigureText.PhoneAdds, [Milk, Eggs], [FigureText.PhoneHasSeen]);
        drawing.Path("M83 107V115H257V107M170 115V122", "stroke");
        drawing.Arrow(new(170, 122), new(96, 138), "");
        drawing.Arrow(new(170, 122), new(226, 138), "");

        Item[] union = [Milk with { Tag = "" }, Eggs with { Tag = "" }];
        PaintCart(canvas, new(1, 141, 126, 78), FigureText.MergedByUnion, union, [FigureText.MilkIsBack], "ink-bad");
        PaintCart(
            canvas, new(133, 141, 206, 78), FigureText.MergedByTags, [Eggs],
            [FigureText.LaptopSawTag, FigureText.LaptopMissedTag], "ink-good");
        canvas.Result = FigureText.RemovalResult;
    }

    private static void PaintCart(
        FigureCanvas canvas, Bounds box, string title, Item[] items, string[] notes, string? ink = null)
    {
        var drawing = canvas.Drawing;
        drawing.Rect(box, "hollow " + (ink ?? "ink-muted"), 6);
        drawing.Text(box.At(7, 12), title, PictureFont.SmallBold, ink ?? "");
        PaintItems(drawing, box.At(7, 32), items);
        foreach (var (index, note) in notes.Index())
        {
            drawing.Text(box.At(7, 52 + (15 * index)), note, PictureFont.Small, "ink-quiet");
        }

        canvas.Rows.Add((title, items.Length == 0 ? FigureText.EmptyCart : string.Join<Item>(", ", items)));
    }

    private static void PaintItems(Drawing drawing, Point start, Item[] items)
    {
        if (items.Length == 0)
        {
            drawing.Text(start, FigureText.EmptyCart, PictureFont.Small, "ink-quiet");
        }

        var x = start.X;
        foreach (var (name, tag) in items)
        {
            x = drawing.Value(new(x, start.Y), name, FigureCanvas.Width) + 3;
            x = drawing.Text(new(x, start.Y), tag, PictureFont.SmallBold, "ink-quiet") + (tag.Length > 0 ? 8 : 0);
        }
    }

    private sealed record Item(string Name, string Tag)
    {
        public override string ToString() => Tag.Length == 0 ? Name : $"{Name} ({Tag})";
    }
}
