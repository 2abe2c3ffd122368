using DynamoKv.Web.UI.Views.Tracing;

namespace DynamoKv.Web.UI.Views.Ring.Painting;

/// <summary>Draws a client with its latest request and the response. A detailed card adds the contexts.</summary>
internal static class ClientCard
{
    private const double Padding = 8;
    private const double RowHeight = 23;
    private const double WarningHeight = 20;

    /// <summary>A detailed stage adds earlier clients. A step must name them, except on a partitioned slide.</summary>
    public static IEnumerable<ClientMark> ListShown(RingLayout scene, bool isDetailed) =>
        scene.Requests.Clients.Where(client => client.IsLatest || client.Entry is null
            || (isDetailed && !scene.ShowsOneClient
                && (scene.Subject?.Words.Contains(client.Name) != false || scene.IsPartitionedSlide)));

    /// <summary>Returns the width at which a detailed card shortens no value.</summary>
    public static double MeasureWidth(ClientMark client) =>
        (2 * Padding) + PictureFont.Small.Measure(GetVerb(client)) + 5
            + ListRows(client, isDetailed: true).Max(row => ValueRow.Measure(row.Select(value => value.Text)));

    public static RingInset Create(ClientMark client, double width, bool isDetailed, bool hasContexts)
    {
        var room = width - (2 * Padding);
        string[] notes = !hasContexts || !isDetailed ? [] :
        [
            .. new[] { client.SentContext ?? "", TextTemplate.Format(RingText.CardHolds, client.Context) }
                .SelectMany(note => PictureFont.Small.Wrap(note, room)),
        ];
        var rows = ListRows(client, isDetailed);
        var height = 30 + (rows.Length * RowHeight) + (notes.Length * PictureFont.LineHeight)
            + (client.IsStale ? WarningHeight : 0);
        return new RingInset(new Extent(width, height), default, (drawing, box) =>
            Paint(drawing, box, client, rows, notes))
        {
            PointsAt = client.IsLatest ? client.Entry : null,
        };
    }

    private static RequestValue[][] ListRows(ClientMark client, bool isDetailed)
    {
        RequestValue[] values = client.Value is { } value ? [value] : [.. client.ReturnedValues];
        return isDetailed && values.Length is 2 or 3 ? [.. values.Chunk(1)] : [values];
    }

    private static string GetVerb(ClientMark client) =>
        !client.ReturnedValues.IsEmpty ? FlowText.Got : client.IsStale ? client.Response : client.Verb;

    private static void Paint(Drawing drawing, Bounds box, ClientMark client, RequestValue[][] rows, string[] notes)
    {
        var card = drawing.Group(client.IsLatest ? "client-card is-latest" : "client-card", client.Description);
        card.Rect(box, client.IsStale ? "hollow ink-bad" : "soft", 8);
        var (at, right) = (box.At(Padding, 15), box.Right - Padding);
        var name = PictureFont.Bold.Fit(ClientDisplayName.Format(client.Name), box.Width / 2);
        var room = right - card.Text(at, name, PictureFont.Bold, "client-name") - 4;
        var outcome = client.IsStale ? "" : PictureFont.SmallBold.Choose(
            room, client.Outcome, client.IsResponseLost ? client.Response : client.Outcome,
            client.HasFailed ? RingText.CardFailed : client.OutcomeSymbol, client.OutcomeSymbol);
        card.Text(at with { X = right - PictureFont.SmallBold.Measure(outcome) }, outcome, PictureFont.SmallBold,
            "client-response " + client.OutcomeInk);
        var left = card.Text(at.Offset(0, RowHeight), GetVerb(client), PictureFont.Small, "ink-quiet") + 5;
        foreach (var row in rows)
        {
            at = at.Offset(0, RowHeight);
            card.Values(at with { X = left }, right - left,
                [.. row.Select(value => value.ToLabel("client-value", client.IsStale))]);
        }

        if (client.IsStale)
        {
            at = at.Offset(0, WarningHeight);
            var warning = PictureFont.SmallBold.Choose(box.Right - at.X, client.Outcome, FlowText.StaleRead);
            card.Text(at, warning, PictureFont.SmallBold, "client-response ink-bad");
        }

        foreach (var (index, note) in notes.Index())
        {
            card.Text(at.Offset(0, 19 + (index * PictureFont.LineHeight)), note, PictureFont.Small,
                "client-context ink-quiet");
        }
    }
}
