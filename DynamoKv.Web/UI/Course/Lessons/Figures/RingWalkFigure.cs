using DynamoKv.Engine.Practice;
using DynamoKv.Web.UI.Views.Ring;

namespace DynamoKv.Web.UI.Course.Lessons.Figures;

/// <summary>Builds up the ring of the bundled lecture: its tokens, a key, and the key's replicas.</summary>
internal static class RingWalkFigure
{
    private const double Radius = 100;
    private const double WalkRadius = 85;

    private static readonly Point Center = new(FigureCanvas.Width / 2.0, FigureCanvas.Height / 2.0);
    private static readonly Key Cart = Key.Of("cart:family");
    private static readonly HashRing Ring =
        HashRing.Build(PaperNotation.Nodes(5).Select(node => new RingMember(node, 2)), new());

    public static IdeaFigure Figure { get; } =
        new([FigureText.WalkTokens, FigureText.WalkKey, FigureText.WalkReplicas], 2, Paint);

    private static double KeyTurn => RingGeometry.ToTurns(RingPosition.OfKey(Cart));

    private static void Paint(FigureCanvas canvas, int position)
    {
        canvas.Drawing.Circle(Center, Radius, "hollow ink-quiet");
        foreach (var token in Ring.Tokens)
        {
            var (turn, hue) = (RingGeometry.ToTurns(token.Position), FigureCanvas.StyleOf(token.Node).HueClass);
            var place = Center.Orbit(turn, Radius);
            canvas.Drawing.Circle(place, 8, "solid ink-hue " + hue);
            canvas.Drawing.CenteredText(place, token.Node.Value, PictureFont.SmallBold, "ink-on-hue " + hue);
            canvas.Rows.Add((token.Node.Value, TextTemplate.Format(FigureText.WalkPosition, turn)));
        }

        canvas.Result = position == 0 ? FigureText.WalkTokensResult : FigureText.WalkKeyResult;
        if (position > 0)
        {
            canvas.Drawing.Circle(Center.Orbit(KeyTurn, Radius), 5, "key-core");
            canvas.Drawing.Line(Center.Orbit(KeyTurn, Radius - 5), Center.Orbit(KeyTurn, 60), "stroke is-thin");
            canvas.Value(Center.Orbit(KeyTurn, 54), Cart.Text);
            canvas.Rows.Add((Cart.Text, TextTemplate.Format(FigureText.WalkPosition, KeyTurn)));
        }

        if (position > 1)
        {
            PaintWalk(canvas);
        }
    }

    private static void PaintWalk(FigureCanvas canvas)
    {
        var replicas = Ring.PreferenceListOf(Cart, 3);
        var distances = replicas.Select(node => Ring.Tokens.Where(token => token.Node == node)
            .Min(token => (RingGeometry.ToTurns(token.Position) - KeyTurn + 1) % 1)).ToArray();
        var end = KeyTurn + distances[^1];
        canvas.Drawing.Path(RingGeometry.BuildArcPath(Center, KeyTurn, distances[^1], WalkRadius), "stroke");
        canvas.Drawing.Arrow(Center.Orbit(end - 0.01, WalkRadius), Center.Orbit(end + 0.01, WalkRadius), "");
        foreach (var (index, distance) in distances.Index())
        {
            var place = Center.Orbit(KeyTurn + distance, WalkRadius - 12);
            canvas.Heading(place.X, place.Y, TextTemplate.Format("{0}", index + 1));
        }

        canvas.Result = TextTemplate.Format(FigureText.WalkReplicasResult, TextTemplate.FormatList(replicas));
    }
}
