using System.Reflection;
using DynamoKv.Tests.Api;

namespace DynamoKv.Tests.Documents;

/// <summary>Lists the tests of all three projects, so that the documentation's references can be checked.</summary>
internal static class TestNames
{
    private static readonly Assembly[] Assemblies =
        [typeof(Requires).Assembly, typeof(SharedServer).Assembly, typeof(TestNames).Assembly];

    /// <summary>Every test method, once for each class that has or inherits it.</summary>
    public static IReadOnlyList<MethodInfo> Methods { get; } =
    [
        .. Assemblies.SelectMany(assembly => assembly.GetTypes()).SelectMany(type => type.GetMethods())
            .Where(method => method.IsDefined(typeof(FactAttribute))),
    ];

    /// <summary>The name of every test, in the form Class.Method.</summary>
    public static IReadOnlySet<string> All { get; } =
        Methods.Select(method => $"{method.ReflectedType!.Name}.{method.Name}").ToHashSet(StringComparer.Ordinal);
}
