using DynamoKv.Engine.Scenarios.Grammar;
using DynamoKv.Engine.Scenarios.Shapes;
using DynamoKv.Engine.Scenarios.Text;
using DynamoKv.Engine.Simulation.Planning;

namespace DynamoKv.Engine.Scenarios;

/// <summary>The result of parsing a single fault that a user injects into a run.</summary>
/// <param name="Fault">The fault, or null if the text has errors. The fault's ID is optional.</param>
/// <param name="Problems">The errors, in source order.</param>
internal sealed record FaultReading(PlannedFault? Fault, ImmutableArray<ScenarioProblem> Problems)
{
    /// <summary>The field names that a fault accepts in the "faults" section.</summary>
    public static ImmutableArray<string> Words { get; } = [.. FaultGrammar.ManualFaultWithOptionalId.Mappings.First().Fields.Select(word => word.Name)];

    /// <summary>Parses YAML or JSON. <paramref name="racks"/> distinguishes rack names from node names.</summary>
    public static FaultReading Of(string text, IEnumerable<string> racks)
    {
        ArgumentNullException.ThrowIfNull(text);
        var scope = new ScenarioParseContext();
        scope.Racks.UnionWith(racks);
        try
        {
            var fault = FaultGrammar.ManualFaultWithOptionalId.Parse(YamlText.Parse(text), scope);
            return new FaultReading(scope.ErrorCount == 0 ? fault : null, scope.Problems);
        }
        catch (TextException exception)
        {
            return new FaultReading(null, [new ScenarioProblem(exception.At, "", exception.Message)]);
        }
    }
}
