using Xunit.v3;

namespace DynamoKv.Tests;

/// <summary>
/// Marks a test or test class as slow, by the rule in docs/contributing/testing.md. Plain "dotnet test" skips slow
/// tests, and "dotnet test -p:AllTests=true" includes them.
/// </summary>
[AttributeUsage(AttributeTargets.Class | AttributeTargets.Method)]
public sealed class SlowAttribute : Attribute, ITraitAttribute
{
    /// <inheritdoc/>
    public IReadOnlyCollection<KeyValuePair<string, string>> GetTraits() => [new("Tier", "Slow")];
}
