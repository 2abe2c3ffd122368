using System.Text.Json;
using DynamoKv.Engine.Simulation.Logging;

namespace DynamoKv.Web.UI.Views.Log;

/// <summary>Formats an event as a list of its logged properties, for events that have no specific format.</summary>
public static class EventPropertyFormatter
{
    public const int MaxLength = 160;

    private static readonly string[] CommonProperties = ["n", "at", "node", "cause", "event"];

    /// <summary>Formats an event's properties, such as "member F, phase Joining, generation 0".</summary>
    public static string Format(TraceEvent traceEvent)
    {
        using var line = JsonDocument.Parse(LogLine.Format(new LogEntry(1, Instant.Zero, null, 0, traceEvent)));
        var text = string.Join(", ", line.RootElement.EnumerateObject()
            .Where(property => !CommonProperties.Contains(property.Name))
            .Select(property => TextTemplate.Format("{0} {1}", property.Name, FormatJsonValue(property.Value))));
        return text.Length <= MaxLength ? text : text[..(MaxLength - 1)] + "…";
    }

    private static string FormatJsonValue(JsonElement value) => value.ValueKind switch
    {
        JsonValueKind.Array => TextTemplate.FormatList(value.EnumerateArray().Select(FormatJsonValue)),
        JsonValueKind.Object => string.Join(" ", value.EnumerateObject().Select(property => FormatJsonValue(property.Value))),
        JsonValueKind.True => "yes",
        JsonValueKind.False => "no",
        _ => VisibleText.Of(value.ToString()),
    };
}
