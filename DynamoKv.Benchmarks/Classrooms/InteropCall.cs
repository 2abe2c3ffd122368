using System.Text.Json.Nodes;
using Microsoft.JSInterop;

namespace DynamoKv.Benchmarks.Classrooms;

/// <summary>A call from the server to a JavaScript function.</summary>
/// <param name="Handle">Identifies the response, or is 0 if the server expects none.</param>
/// <param name="Target">The ID of the module or object that has the function.</param>
internal sealed record InteropCall(
    long Handle, string Function, string? ArgumentsJson, JSCallResultType Result, long Target)
{
    public static InteropCall Parse(object?[] call) =>
        new((long)call[0]!, (string)call[1]!, (string?)call[2], (JSCallResultType)(long)call[3]!, (long)call[4]!);

    public JsonNode? GetArgument(int index) =>
        ArgumentsJson is not null && JsonNode.Parse(ArgumentsJson) is JsonArray arguments
            ? arguments.ElementAtOrDefault(index)
            : null;

    public string? GetText(int index) => GetArgument(index)?.ToString();
}
