using DynamoKv.Engine.Scenarios.Shapes;

namespace DynamoKv.Engine.Assignments;

/// <summary>Parses and validates assignment files.</summary>
internal static class AssignmentReader
{
    public const int MaxBytes = 1 << 20;

    /// <summary>Returns true if the file declares itself an assignment, even if it has errors.</summary>
    public static bool IsAssignment(ReadOnlySpan<byte> bytes) =>
        HomeworkText.Declares(bytes, AssignmentGrammar.VersionField);

    public static AssignmentReading Read(string text, AssignmentSources sources) =>
        Read(Encoding.UTF8.GetBytes(text), sources);

    public static AssignmentReading Read(ReadOnlySpan<byte> bytes, AssignmentSources sources)
    {
        var scope = new ScenarioParseContext();
        var root = HomeworkText.Parse(bytes, MaxBytes, "an assignment", AssignmentGrammar.VersionField, scope);
        var assignment = root is null ? null : AssignmentGrammar.Parse(root, sources, scope);
        return new AssignmentReading(scope.ErrorCount == 0 ? assignment : null, scope.ProblemsInSourceOrder);
    }
}
