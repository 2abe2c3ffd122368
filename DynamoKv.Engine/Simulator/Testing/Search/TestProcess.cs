using System.Diagnostics;

namespace DynamoKv.Engine.Testing.Search;

/// <summary>What a hunt reads from the process that it runs in.</summary>
/// <param name="Time">The real clock.</param>
/// <param name="GetVariable">Returns an environment variable, or null if it is not set.</param>
internal sealed record TestProcess(TimeProvider Time, Func<string, string?> GetVariable, Func<bool> IsDebugging)
{
    public static TestProcess Current { get; } =
        new(TimeProvider.System, Environment.GetEnvironmentVariable, () => Debugger.IsAttached);
}
