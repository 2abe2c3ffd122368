using System.Reflection;
using Xunit.v3;

namespace DynamoKv.Tests.Architecture;

/// <summary>Checks that the filter "Kind=Component" selects every test that uses bUnit.</summary>
public sealed class ComponentTestConventionTests
{
    [Fact]
    public void Every_test_class_that_uses_bUnit_has_the_component_trait()
    {
        var names = Repository.Sources.Where(file => file.Lines.Contains("using Bunit;"))
            .Select(file => Path.GetFileNameWithoutExtension(file.Path)).ToHashSet();
        Type[] classes = [.. GetType().Assembly.GetTypes().Where(type => names.Contains(type.Name) && HasTests(type))];

        Assert.NotEmpty(classes);
        ProblemAssert.None(classes.Where(type => !HasTrait(type))
            .Select(type => $"{type}: derive it from ComponentTestBase, or add [Trait(\"Kind\", \"Component\")]"));
    }

    private static bool HasTests(Type type) =>
        type.GetMethods().Any(method => method.GetCustomAttributes().OfType<IFactAttribute>().Any());

    private static bool HasTrait(Type type) =>
        type.GetCustomAttributes<TraitAttribute>().Any(trait => trait is { Name: "Kind", Value: "Component" });
}
