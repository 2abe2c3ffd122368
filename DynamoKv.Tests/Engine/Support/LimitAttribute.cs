using Xunit.v3;

namespace DynamoKv.Tests;

/// <summary>Marks the test of a limit in docs/reference/limits.md or of a setting that is a limit.</summary>
/// <param name="name">The setting, or the first column of the limit's row without Markdown.</param>
[AttributeUsage(AttributeTargets.Method, AllowMultiple = true)]
public sealed class LimitAttribute(string name) : Attribute, ITraitAttribute
{
    public string Name => name;

    /// <inheritdoc/>
    public IReadOnlyCollection<KeyValuePair<string, string>> GetTraits() => [new("Limit", name)];
}
