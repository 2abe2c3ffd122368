namespace DynamoKv.Web.UI.Course.Lessons.Figures;

/// <summary>The picture of a figure, and the same content as a table. It fits a phone, and scales up from there.</summary>
internal sealed class FigureCanvas
{
    public const int Width = 340;
    public const int Height = 220;

    public Drawing Drawing { get; } = new();

    /// <summary>What the figure shows at this position, in one or two sentences.</summary>
    public string Result { get; set; } = "";

    public List<(string Name, string Value)> Rows { get; } = [];

    public static NodeStyle StyleOf(NodeId node) => new(node.Value[0] - 'A');

    public void Label(double x, double y, string text, string ink = "") =>
        Drawing.CenteredText(new(x, y), text, PictureFont.Small, ink);

    public void Heading(double x, double y, string text, string ink = "") =>
        Drawing.CenteredText(new(x, y), text, PictureFont.Bold, ink);

    public void Badge(Point center, NodeId node, string cssClass = "") =>
        Drawing.Badge(center.Offset(-DrawingMarks.BadgeSize / 2, 0), node.Value, StyleOf(node), cssClass);

    public void Value(Point center, string text, string cssClass = "") =>
        Drawing.Value(center.Offset(-DrawingMarks.MeasureValue(text) / 2, 0), text, Width, cssClass);

    /// <summary>Adds a button that toggles one bit of the position, and returns it for its content.</summary>
    public Drawing Toggle(Bounds box, string label, int position, int bit)
    {
        var button = Drawing.Button("", label, new() { Toggle = 1 << bit }, IdeaFigure.IsOn(position, bit));
        button.Rect(box, "focus-frame", 6);
        return button;
    }

    /// <summary>Adds a card with a node's name, its value and a note.</summary>
    public void Card(Bounds box, NodeId node, string? value, string note, string ink = "ink-quiet", bool isOld = false)
    {
        Drawing.Rect(box, "hollow " + ink, 8);
        Badge(box.At(box.Width / 2, 17), node);
        if (value is not null)
        {
            Value(box.At(box.Width / 2, 43), value, isOld ? "is-old" : "");
        }

        Label(box.Center.X, box.Y + 65, note, ink);
        Rows.Add((node.Value, TextTemplate.Format("{0} {1}", value ?? FigureText.NoValue, note)));
    }

    /// <summary>Adds a horizontal bar with its name before it and its value after it.</summary>
    public void Bar(double y, string name, double share, string value, string ink)
    {
        var bar = new Bounds(92, y - 9, Math.Max(1, 165 * share), 18);
        Drawing.Text(new(4, y), name, PictureFont.Small);
        Drawing.Rect(bar, "solid " + ink, 2);
        Drawing.Text(new(bar.Right + 6, y), value, PictureFont.SmallBold);
        Rows.Add((name, value));
    }
}
