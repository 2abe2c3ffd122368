using System.Collections.Frozen;
using System.Text.Json;
using System.Text.Json.Nodes;
using DynamoKv.Engine.Simulation.Logging;

namespace DynamoKv.Web.Sessions.Archive;

/// <summary>
/// Decides whether a replayed event shows the same behavior as a stored event. It compares what the log hash covers,
/// except free text and the properties that the stored event lacks.
/// </summary>
internal static class StoredEventMatcher
{
    private const string KindProperty = "$kind";

    /// <summary>The properties that are written for people if they hold a string, and so can be reworded.</summary>
    public static FrozenSet<string> FreeTextProperties { get; } =
        FrozenSet.Create(StringComparer.Ordinal, "Cause", "Description", "Message", "Plan", "Reason", "What");

    /// <param name="stored">A line of <see cref="LogEntryJson"/>. An unreadable line matches nothing.</param>
    public static bool Matches(string stored, LogEntry replayed)
    {
        var replayedJson = LogEntryJson.Serialize(replayed);
        if (stored == replayedJson)
        {
            return true;
        }

        if (LogEntryJson.TryDeserialize(stored) is null)
        {
            return false;
        }

        // Both sides pass through JSON, because it omits some internal properties.
        var completed = JsonNode.Parse(stored)!;
        CopyIgnoredProperties(JsonNode.Parse(replayedJson), completed);
        return ToLogLine(completed.ToJsonString()) is { } line && line == ToLogLine(replayedJson);
    }

    private static string? ToLogLine(string json) =>
        LogEntryJson.TryDeserialize(json) is { } entry ? LogLine.Format(entry) : null;

    // Only events, messages, requests and responses have a kind. Other objects are values, such as vector clocks, in
    // which a missing entry is a difference.
    private static void CopyIgnoredProperties(JsonNode? replayed, JsonNode? stored)
    {
        if (replayed is not JsonObject source || stored is not JsonObject target)
        {
            return;
        }

        var isSameKind = source[KindProperty] is { } kind && JsonNode.DeepEquals(kind, target[KindProperty]);
        foreach (var (name, value) in source)
        {
            if (isSameKind && (!target.ContainsKey(name) || IsFreeText(name, value)))
            {
                target[name] = value?.DeepClone();
            }
            else
            {
                CopyIgnoredProperties(value, target[name]);
            }
        }
    }

    private static bool IsFreeText(string name, JsonNode? value) =>
        value?.GetValueKind() == JsonValueKind.String && FreeTextProperties.Contains(name);
}
