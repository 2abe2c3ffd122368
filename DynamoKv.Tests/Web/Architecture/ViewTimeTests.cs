using DynamoKv.Web.UI.Lab.Controls;
using DynamoKv.Web.UI.Views;
using Mono.Cecil;

namespace DynamoKv.Tests.Architecture;

/// <summary>Checks that no view reads the current options or ring, which may be newer than its cursor.</summary>
public sealed class ViewTimeTests
{
    private static readonly string[] ViewPrefixes =
        [typeof(ViewContext).Namespace + ".", typeof(SelectionInspector).FullName!];

    private static readonly (string Type, string Method)[] CurrentSettings =
    [
        (nameof(IClusterState), "get_" + nameof(IClusterState.Options)),
        (nameof(IRingProvider), "get_" + nameof(IRingProvider.Ring)),
    ];

    [Fact]
    public void Views_read_options_and_rings_only_by_event_number()
    {
        using var module = ModuleDefinition.ReadModule(typeof(ViewContext).Assembly.Location);

        var readers = (
            from type in module.GetTypes()
            from method in type.Methods.Where(method => method.HasBody)
            from called in method.Body.Instructions.Select(instruction => instruction.Operand).OfType<MethodReference>()
            where CurrentSettings.Contains((called.DeclaringType.Name, called.Name))
            select $"{type.FullName}.{method.Name} calls {called.Name}").ToArray();

        Assert.NotEmpty(readers); // The cluster pages show the present.
        ProblemAssert.None(
            readers.Where(reader => ViewPrefixes.Any(prefix => reader.StartsWith(prefix, StringComparison.Ordinal))));
    }
}
