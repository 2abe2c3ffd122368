using Xunit.v3;

namespace DynamoKv.Tests;

/// <summary>
/// Puts a test, or every test of a class, in the slow tier: tests that need a browser, start processes, plant bugs or
/// run long simulations. Plain "dotnet test" omits this tier; "dotnet test -p:AllTests=true" includes it.
/// </summary>
[AttributeUsage(AttributeTargets.Class | AttributeTargets.Method)]
public sealed class SlowAttribute : Attribute, ITraitAttribute
{
    /// <inheritdoc/>
    public IReadOnlyCollection<KeyValuePair<string, string>> GetTraits() => [new("Tier", "Slow")];
}
