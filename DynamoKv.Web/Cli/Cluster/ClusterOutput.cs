using System.Text.Json;

namespace DynamoKv.Web.Cli.Cluster;

/// <summary>Writes the output of the 'cluster' command and its nodes as plain text or JSON lines.</summary>
internal sealed class ClusterOutput(TextWriter output, bool isJson)
{
    // The category is not derived from a type name, because users' log filters depend on its value.
    private static readonly string LogCategory = typeof(ClusterOutput).FullName!;

    private readonly Lock _gate = new();

    public void WriteMessage(string text) => WriteLine(isJson
        ? JsonSerializer.Serialize(new { LogLevel = nameof(LogLevel.Information), Category = LogCategory, Message = text }, RelaxedJsonOptions)
        : text);

    public void WriteNodeOutput(string node, string line) => WriteLine(
        !isJson ? $"{node} | {line}"
        : line.StartsWith("{\"", StringComparison.Ordinal) ? $"{{\"Node\":{JsonSerializer.Serialize(node)},{line[1..]}"
        : JsonSerializer.Serialize(new { Node = node, LogLevel = nameof(LogLevel.Information), Message = line }, RelaxedJsonOptions));

    private static JsonSerializerOptions RelaxedJsonOptions { get; } = new() { Encoder = System.Text.Encodings.Web.JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    private void WriteLine(string line)
    {
        lock (_gate)
        {
            output.WriteLine(line);
        }
    }
}
