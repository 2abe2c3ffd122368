using System.Diagnostics;

namespace DynamoKv.Engine.Testing.Search;

/// <summary>Identifies a failure, so that shrinking does not drift from one bug to another.</summary>
/// <param name="Type">The type of the exception, or null if the test never finished.</param>
/// <param name="Location">The method that threw, and the lines of its callers in the test's assembly.</param>
internal sealed record FailureSignature(Type? Type, string Location)
{
    /// <summary>Returns null if the run passed, or if the simulator could not control it.</summary>
    public static FailureSignature? Of(WorldRunResult result, Delegate test) => result switch
    {
        { Problem.Kind: WorldProblemKind.Limit } => new FailureSignature(null, ""),
        { Problem: null, Exception: { } thrown } => new FailureSignature(thrown.GetType(), Locate(thrown, test)),
        _ => null,
    };

    // Many assertions throw from the same line of a library or of a helper, so only their callers tell them apart.
    private static string Locate(Exception exception, Delegate test)
    {
        // An exception from a callback is wrapped in one that is never thrown.
        var thrown = exception.TargetSite is null ? exception.InnerException ?? exception : exception;
        var lines = new StackTrace(thrown, fNeedFileInfo: true).GetFrames()
            .Where(frame => frame.GetMethod()?.Module == test.Method.Module)
            .Select(frame => (
                frame.GetMethod()?.MetadataToken,
                frame.GetFileLineNumber() is > 0 and var line ? line : frame.GetILOffset()))
            .Distinct();
        return $"{thrown.TargetSite?.Name} {string.Join(" ", lines)}";
    }
}
