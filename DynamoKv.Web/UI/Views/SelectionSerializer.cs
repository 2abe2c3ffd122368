using DynamoKv.Engine.Lessons.Steps;

namespace DynamoKv.Web.UI.Views;

/// <summary>
/// Formats and parses a selection, except for its key, as <c>node:A,with:B,op:A.12,msg:7,event:99</c>. Invalid parts
/// are ignored.
/// </summary>
public static class SelectionSerializer
{
    private const string NodeField = "node";
    private const string ComparedNodeField = "with";
    private const string OperationField = "op";
    private const string MessageField = "msg";
    private const string EventField = "event";
    private const string PredictionField = "asks";
    private const string PlotField = "plot";
    private const string KeyValue = "key";
    private const string RingField = "ring";
    private const string OwnersValue = "owners";
    private const string VersionField = "version";
    private const string FlowField = "flow";
    private const string TreesField = "trees";
    private const string TokensField = "tokens";
    private const string AllValue = "all";

    public static string Format(Selection selection) =>
        string.Join(',', FormatItems(selection).Concat(FormatViewOptions(selection)));

    /// <summary>Parses the selection and key query parameters, either of which may be null.</summary>
    public static Selection Parse(string? text, string? keyText)
    {
        var selection = keyText is not null && Key.TryCreate(keyText, out var key, out _) ? new Selection { Key = key } : Selection.None;
        foreach (var part in (text ?? string.Empty).Split(',', StringSplitOptions.RemoveEmptyEntries))
        {
            var colon = part.IndexOf(':', StringComparison.Ordinal);
            selection = colon < 0 ? selection : ApplyField(selection, part[..colon], part[(colon + 1)..]);
        }

        return selection;
    }

    private static IEnumerable<string> FormatItems(Selection selection)
    {
        if (selection.Node is { } node)
        {
            yield return $"{NodeField}:{node}";
        }

        if (selection.ComparedNode is { } other)
        {
            yield return $"{ComparedNodeField}:{other}";
        }

        if (selection.Operation is { } operation)
        {
            yield return string.Create(CultureInfo.InvariantCulture, $"{OperationField}:{operation.Entry}.{operation.Number}");
        }

        if (selection.Message is { } message)
        {
            yield return string.Create(CultureInfo.InvariantCulture, $"{MessageField}:{message}");
        }

        if (selection.Event is { } number)
        {
            yield return string.Create(CultureInfo.InvariantCulture, $"{EventField}:{number}");
        }

        if (selection.Plot is { } plot)
        {
            yield return $"{PlotField}:{PlotKinds.WordOf(plot)}";
        }

        if (selection.Version is { } version)
        {
            yield return $"{VersionField}:{version}";
        }
    }

    private static IEnumerable<string> FormatViewOptions(Selection selection)
    {
        if (selection.PreviewTokens is { } tokens)
        {
            yield return string.Create(CultureInfo.InvariantCulture, $"{TokensField}:{tokens}");
        }

        if (selection.Trees is { } trees)
        {
            yield return $"{TreesField}:{trees.Left}:{trees.Right}";
        }

        if (selection.ShowsAllMessages)
        {
            yield return $"{FlowField}:{AllValue}";
        }

        if (selection.ShowsOwnership)
        {
            yield return $"{RingField}:{OwnersValue}";
        }

        if (selection.IsKeyHiddenForPrediction)
        {
            yield return $"{PredictionField}:{KeyValue}";
        }
    }

    private static Selection ApplyField(Selection selection, string name, string value) => name switch
    {
        NodeField when NodeId.TryParse(value, out var node) => selection with { Node = node },
        ComparedNodeField when NodeId.TryParse(value, out var other) => selection with { ComparedNode = other },
        OperationField when ParseOperationId(value) is { } operation => selection with { Operation = operation },
        MessageField when ParseNumber(value) is { } number => selection with { Message = number },
        EventField when ParseNumber(value) is { } number => selection with { Event = number },
        PlotField when PlotKinds.Of(value) is { } plot => selection with { Plot = plot },
        VersionField when Dot.TryParse(value, out var version) => selection with { Version = version },
        TreesField when value.Split(':') is [var first, var second]
            && NodeId.TryParse(first, out var left) && NodeId.TryParse(second, out var right) && left != right =>
            selection with { Trees = new(left, right) },
        TokensField when ParseNumber(value) is { } tokens and > 0 and <= int.MaxValue =>
            selection with { PreviewTokens = (int)tokens },
        FlowField when value == AllValue => selection with { ShowsAllMessages = true },
        RingField when value == OwnersValue => selection with { ShowsOwnership = true },
        PredictionField when value == KeyValue => selection with { PredictionKey = selection.Key },
        _ => selection,
    };

    private static OperationId? ParseOperationId(string text)
    {
        var dot = text.LastIndexOf('.');
        return dot > 0 && NodeId.TryParse(text[..dot], out var entry) && ParseNumber(text[(dot + 1)..]) is { } number
            ? new OperationId(entry, number)
            : null;
    }

    private static long? ParseNumber(string text) =>
        long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : null;
}
