using ArchUnitNET.Loader;

namespace DynamoKv.Tests.Architecture;

/// <summary>Checks the compiled assemblies against the layering rules, and tests the layering checker.</summary>
public sealed class LayeringRulesTests
{
    private const string FixtureRoot = "DynamoKv.Tests.Architecture.Wrong";

    private static readonly string[] ProductAssemblies =
        ["DynamoKv.Engine", "DynamoKv.Sessions", "DynamoKv.Manual", "DynamoKv.UI", "DynamoKv.Web"];

    private static readonly Lazy<ArchUnitNET.Domain.Architecture> ProductArchitecture = new(() =>
        new ArchLoader().LoadAssemblies([.. ProductAssemblies.Select(System.Reflection.Assembly.Load)]).Build());

    private static readonly Lazy<ArchUnitNET.Domain.Architecture> FixtureArchitecture =
        new(
            () =>
                new ArchLoader()
                    .LoadNamespacesWithinAssembly(typeof(LayeringRulesTests).Assembly, FixtureRoot, $"__Blazor.{FixtureRoot}")
                    .Build());

    [Slow]
    [Fact]
    public void Assemblies_have_no_forbidden_dependencies() => ProblemAssert.None(LayeringRules.FindViolations(ProductArchitecture.Value, "DynamoKv"));

    [Slow]
    [Fact]
    public void Every_engine_and_web_namespace_belongs_to_a_layer_group() =>
        ProblemAssert.None(LayeringRules.FindUnassignedNamespaces(ProductArchitecture.Value, "DynamoKv"));

    [Fact]
    public void Every_folder_in_the_layering_rules_exists_on_disk() =>
        ProblemAssert.None(LayeringRules.Groups.SelectMany(layerGroup => layerGroup.Layers.SelectMany(layer => layer)
            .Select(folder => folder.Split('.', 2))
            .Select(parts => $"{(parts[0] == "Web" ? "DynamoKv.Web" : layerGroup.Name)}/{parts[1].Replace('.', '/')}")
            .Where(path => !Directory.Exists(Repository.GetPath(path)))));

    [Slow]
    [Fact]
    public void Layering_check_loads_the_engine_types() =>
        Assert.True(ProductArchitecture.Value.Types.Count(type => type.FullName.StartsWith("DynamoKv.Engine.", StringComparison.Ordinal)) > 50);

    [Theory]
    [InlineData("Engine.Ring.RingThatKnowsTheNode", "Engine.Node.NodeThatIsRight")]
    [InlineData("Engine.Ring.RingWithALambdaAboutTheNode", "Engine.Node.NodeThatIsRight")]
    [InlineData("Engine.Simulation.WorldThatKnowsTheOther", "Engine.Storage.Sqlite.DiskOfTheOtherWorld")]
    [InlineData("Engine.Simulation.SimulatorThatUsesALesson", "Engine.Lessons.LessonThatIsRight")]
    [InlineData("Engine.Projections.ProjectionInsideANode", "Engine.Node.NodeThatIsRight")]
    [InlineData("Engine.Node.NodeThatReadsLogs", "Engine.Projections.ProjectionInsideANode")]
    [InlineData("Web.Sessions.SessionThatKnowsAPanel", "Web.UI.Lab.PanelThatIsRight")]
    [InlineData("Web.Api.EndpointThatKnowsAPanel", "Web.UI.Lab.PanelThatIsRight")]
    [InlineData("Web.UI.Lab.PanelThatKnowsTheServer", "Web.Api.EndpointThatIsRight")]
    [InlineData("Web.UI.Views.ViewWithACard", "Web.UI.Lab.CardThatIsRight")]
    [InlineData("Web.UI.Views.ViewWithANestedCard", "Web.UI.Lab.CardThatIsRight")]
    [InlineData("Web.UI.Views.ViewWithATemplate", "Web.UI.Lab.CardThatIsRight")]
    [InlineData("Engine.Node.NodeThatServesPages", "Microsoft.AspNetCore.Http.IResult")]
    public void Detects_a_forbidden_dependency(string source, string target)
    {
        var violations = LayeringRules.FindViolations(FixtureArchitecture.Value, FixtureRoot);

        Assert.Contains(
            violations,
            violation =>
                violation.StartsWith($"{FixtureRoot}.{source} ", StringComparison.Ordinal)
                    && violation.Contains(target, StringComparison.Ordinal));
    }

    [Fact]
    public void Detects_a_generic_component_of_a_higher_layer() => Assert.Contains(
        LayeringRules.FindViolations(FixtureArchitecture.Value, FixtureRoot),
        violation => violation.Contains("Views.ViewWithAGenericList", StringComparison.Ordinal)
            && violation.Contains("Lab.ListThatIsRight", StringComparison.Ordinal));

    [Fact]
    public void Detects_a_cycle_between_features_at_its_upward_edge()
    {
        var violation = Assert.Single(
            LayeringRules.FindViolations(FixtureArchitecture.Value, FixtureRoot),
            violation => violation.Contains("InACycle", StringComparison.Ordinal));

        Assert.EndsWith("Web.UI.Experiments may not use Web.UI.Lab", violation, StringComparison.Ordinal);
    }

    [Fact]
    public void Does_not_report_types_that_follow_the_layering_rules() =>
        Assert.DoesNotContain(LayeringRules.FindViolations(FixtureArchitecture.Value, FixtureRoot), violation => violation.Contains("ThatIsRight uses", StringComparison.Ordinal));

    [Fact]
    public void Detects_a_namespace_that_belongs_to_no_layer_group() =>
        Assert.Contains($"{FixtureRoot}.Engine.Attic", LayeringRules.FindUnassignedNamespaces(FixtureArchitecture.Value, FixtureRoot));
}
