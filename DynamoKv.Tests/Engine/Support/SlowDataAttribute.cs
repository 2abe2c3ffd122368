using System.Reflection;
using Xunit.Sdk;
using Xunit.v3;

namespace DynamoKv.Tests;

/// <summary>Supplies a theory's case like <see cref="InlineDataAttribute"/>, but in the slow tier.</summary>
[AttributeUsage(AttributeTargets.Method, AllowMultiple = true)]
public sealed class SlowDataAttribute(params object?[]? data) : DataAttribute
{
    public override ValueTask<IReadOnlyCollection<ITheoryDataRow>> GetData(
        MethodInfo testMethod, DisposalTracker disposalTracker) =>
        new([new TheoryDataRow(data ?? [null]) { Traits = { ["Tier"] = ["Slow"] } }]);

    public override bool SupportsDiscoveryEnumeration() => true;
}
