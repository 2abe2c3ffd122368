using System.Diagnostics;

namespace DynamoKv.Engine.Testing.Search;

/// <summary>Identifies a failure, so that shrinking does not drift from one bug to another.</summary>
/// <param name="Type">The type of the exception, or null if the test never finished.</param>
/// <param name="Location">The method that threw, and the innermost line in the test's assembly.</param>
internal sealed record FailureSignature(Type? Type, string Location)
{
    /// <summary>Returns null if the run passed, or if the simulator could not control it.</summary>
    public static FailureSignature? Of(WorldRunResult result, Delegate test) => result switch
    {
        { Problem.Kind: WorldProblemKind.Limit } => new FailureSignature(null, ""),
        { Problem: null, Exception: { } thrown } => new FailureSignature(thrown.GetType(), Locate(thrown, test)),
        _ => null,
    };

    // All assertions of one kind throw from the same line of a library, so the top frame cannot tell them apart.
    private static string Locate(Exception exception, Delegate test)
    {
        var frame = new StackTrace(exception, fNeedFileInfo: true).GetFrames()
            .FirstOrDefault(one => one.GetMethod()?.Module == test.Method.Module);
        var position = frame?.GetFileLineNumber() is > 0 and var line ? line : frame?.GetILOffset();
        return $"{exception.TargetSite?.Name} {frame?.GetMethod()?.MetadataToken} {position}";
    }
}
