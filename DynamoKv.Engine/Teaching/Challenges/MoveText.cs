using DynamoKv.Engine.Lessons.Acts;
using DynamoKv.Engine.Simulation;
using static DynamoKv.Engine.Simulation.ScenarioValueFormatter;

namespace DynamoKv.Engine.Challenges;

/// <summary>Writes a move in the syntax of a lesson action.</summary>
internal static class MoveText
{
    public static string Format(LessonAct move) =>
        $"{{ {(move is LessonAct.Ask request ? FormatRequest(request) : move.Words)} }}";

    private static string FormatRequest(LessonAct.Ask request)
    {
        string?[] fields =
        [
            $"key: {FormatString(request.Key.Text)}",
            request.Kind == OperationKind.Put ? $"value: {FormatString(request.Value)}" : null,
            request.Client == LessonAct.Student ? null : $"as: {FormatString(request.Client)}",
            request.Via is { } via ? $"via: {FormatString(via.Value)}" : null,
            request.HasContext || request.Kind == OperationKind.Get ? null : "context: none",
            .. RequestAction.FormatOptionFields(request.Options),
        ];
        return $"{request.Kind.ToString().ToLowerInvariant()}: {{ {string.Join(", ", fields.OfType<string>())} }}";
    }
}
