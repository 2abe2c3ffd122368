using System.Text.Json;
using DynamoKv.Web.Hosting.ScenarioNodes;
using DynamoKv.Web.Sessions.Serialization;

namespace DynamoKv.Web.Hosting;

/// <summary>
/// The file to which a node in a real run appends its trace events and timing samples, as JSON lines. Only the version
/// that wrote a file reads it.
/// </summary>
internal static class NodeTraceFile
{
    /// <summary>Reads a trace file. A truncated last record is ignored, and a missing file is empty.</summary>
    /// <exception cref="InvalidDataException">The file is damaged.</exception>
    public static NodeTrace Read(string path)
    {
        List<NodeTraceRecord> records = [];
        JsonException? damage = null;
        foreach (var line in File.Exists(path) ? File.ReadLines(path) : [])
        {
            if (damage is not null)
            {
                throw new InvalidDataException(
                    $"Line {records.Count + 1} of the trace file '{path}' is damaged. {damage.Message}", damage);
            }

            try
            {
                records.Add(JsonSerializer.Deserialize<NodeTraceRecord>(line, LiveJson.Options) ?? new());
            }
            catch (JsonException error)
            {
                damage = error; // Expected in the last line, if the node was killed while it was writing.
            }
        }

        return new NodeTrace(
            [.. records.Select(record => record.Event).OfType<TimedTraceEvent>()],
            [.. records.Select(record => record.Commit).OfType<CommitSample>()],
            [.. records.Select(record => record.Message).OfType<MessageSample>()]);
    }
}
