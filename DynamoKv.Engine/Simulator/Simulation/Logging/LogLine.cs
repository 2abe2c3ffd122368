using System.Buffers;

namespace DynamoKv.Engine.Simulation.Logging;

/// <summary>
/// Formats a log entry as one line of canonical JSON that is identical on every machine. Versions are represented by
/// their dots, clocks and a digest rather than by their values.
/// </summary>
internal static class LogLine
{
    /// <summary>Returns the JSON line, without a line feed.</summary>
    /// <exception cref="InvalidOperationException">The event type cannot be serialized.</exception>
    public static string Format(LogEntry entry)
    {
        var line = new JsonLineWriter();
        Write(line, entry);
        return Encoding.UTF8.GetString(line.WrittenSpan);
    }

    /// <summary>Writes the JSON line as UTF-8, without a line feed.</summary>
    /// <exception cref="InvalidOperationException">The event type cannot be serialized.</exception>
    public static void Write(IBufferWriter<byte> target, LogEntry entry)
    {
        var line = new JsonLineWriter();
        Write(line, entry);
        target.Write(line.WrittenSpan);
    }

    internal static void Write(JsonLineWriter json, LogEntry entry)
    {
        json.WriteStartObject();
        json.WriteNumber("n", entry.Number);
        json.WriteTime("at", entry.At);
        if (entry.Node is { } node)
        {
            json.WriteString("node", node.Value);
        }

        if (entry.Cause != 0)
        {
            json.WriteNumber("cause", entry.Cause);
        }

        json.WriteString("event", entry.What.GetType().Name);
        TraceEventJson.Write(json, entry.What);
        json.WriteEndObject();
    }
}
