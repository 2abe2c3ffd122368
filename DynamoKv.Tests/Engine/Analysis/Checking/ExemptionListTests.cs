using System.Reflection;
using DynamoKv.Engine.Checking;

namespace DynamoKv.Tests.Checking;

/// <summary>Compares the checkers' exemptions with the exceptions in docs/reference/guarantees.md.</summary>
public sealed class ExemptionListTests
{
    [Fact]
    public void The_manual_states_exactly_the_exemptions()
    {
        // The guarantees link to the exceptions that current real nodes do not have.
        var expected = Exemption.All.Select(exemption => exemption.Title);
        var simulated = File.ReadLines(Repository.GetPath("docs/reference/measures.md"))
            .SkipWhile(line => line != "### Exceptions in simulations").Skip(1)
            .TakeWhile(line => !line.StartsWith('#'));
        var stated = File.ReadLines(Repository.GetPath("docs/reference/guarantees.md")).Concat(simulated)
            .Where(line => line.StartsWith("- **", StringComparison.Ordinal))
            .Select(line => line.Split("**")[1]);

        Assert.Equal(expected.Order(StringComparer.Ordinal), stated.Order(StringComparer.Ordinal));
    }

    [Fact]
    public void The_list_has_every_exemption()
    {
        var declared = typeof(Exemption).GetProperties(BindingFlags.Public | BindingFlags.Static)
            .Select(property => property.GetValue(null)).OfType<Exemption>();

        Assert.Equal(declared.ToHashSet(), Exemption.All.ToHashSet());
    }
}
