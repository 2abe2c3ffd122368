using System.Reflection;

namespace DynamoKv.Tests.Architecture;

/// <summary>
/// Lists the public API of an assembly with one line per type or member, such as
/// "Ring.HashRing.Build(Collections.Generic.IEnumerable`1[Ring.RingMember], Ring.RingOptions): Ring.HashRing". Optional
/// parameters are prefixed with a question mark.
/// </summary>
internal static class PublicSurface
{
    private const BindingFlags DeclaredMembers = BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.Instance | BindingFlags.Static | BindingFlags.DeclaredOnly;

    /// <summary>Members that the compiler generates for every record. The listing omits them.</summary>
    private static readonly string[] GeneratedRecordMembers = ["Equals", "GetHashCode", "ToString", "PrintMembers",
        "Deconstruct", "EqualityContract", "op_Equality", "op_Inequality"];

    public static IReadOnlySet<string> ListMembers(Assembly assembly) =>
        assembly.GetExportedTypes().SelectMany(type => FormatMembers(type).Prepend($"{FormatTypeKind(type)} {FormatTypeName(type)}")).ToHashSet();

    /// <summary>Returns the released members that have changed in a way that breaks existing callers.</summary>
    public static IEnumerable<string> FindBreakingChanges(IEnumerable<string> released, IEnumerable<string> current)
    {
        var calls = current.SelectMany(ExpandCallForms).ToHashSet();
        return released.Where(line => !ExpandCallForms(line).All(calls.Contains));
    }

    /// <summary>Returns the given types, and the product's types that their public signatures lead to.</summary>
    public static IReadOnlySet<Type> FindReachableTypes(IEnumerable<Type> roots)
    {
        var reached = new HashSet<Type>();
        var pending = new Stack<Type>(roots);
        while (pending.TryPop(out var type))
        {
            if (reached.Add(type))
            {
                foreach (var used in ListUsedTypes(type).OfType<Type>())
                {
                    pending.Push(used);
                }
            }
        }

        return reached;
    }

    private static IEnumerable<Type?> ListUsedTypes(Type type) =>
        type.HasElementType ? [type.GetElementType()]
        : type.IsConstructedGenericType ? [type.GetGenericTypeDefinition(), .. type.GenericTypeArguments]
        : type.Namespace?.StartsWith("DynamoKv.", StringComparison.Ordinal) != true ? []
        : [type.BaseType, type.DeclaringType, .. type.IsInterface ? type.GetInterfaces() : [], .. type.GetNestedTypes(),
            .. type.GetMembers(DeclaredMembers).Where(IsPublicApi).SelectMany(ListSignatureTypes)];

    private static IEnumerable<Type?> ListSignatureTypes(MemberInfo member) => member switch
    {
        MethodBase method =>
            [(method as MethodInfo)?.ReturnType, .. method.GetParameters().Select(item => item.ParameterType)],
        PropertyInfo property => [property.PropertyType],
        FieldInfo field => [field.FieldType],
        _ => [],
    };

    /// <summary>Expands a signature with optional parameters into one signature per valid argument count.</summary>
    private static IEnumerable<string> ExpandCallForms(string line)
    {
        while (line.LastIndexOf('?') is var last and >= 0)
        {
            yield return line.Replace("?", "", StringComparison.Ordinal);
            line = line[..last].TrimEnd(' ', ',') + line[line.LastIndexOf(')')..];
        }

        yield return line;
    }

    private static IEnumerable<string> FormatMembers(Type type) =>
        type.GetMembers(DeclaredMembers).Where(member => IsPublicApi(member) && !member.Name.Contains('<', StringComparison.Ordinal)).Select(member => member switch
        {
            ConstructorInfo constructor => $"{FormatTypeName(type)}.new({FormatParameters(constructor)})",
            MethodInfo method => $"{FormatTypeName(type)}.{method.Name}({FormatParameters(method)}): {FormatTypeName(method.ReturnType)}",
            PropertyInfo property =>
                $"{FormatTypeName(type)}.{property.Name}: {FormatTypeName(property.PropertyType)}{(property.SetMethod is { IsPublic: true } ? ", can be set" : "")}",
            FieldInfo field => $"{FormatTypeName(type)}.{field.Name}: {FormatTypeName(field.FieldType)}",
            EventInfo eventInfo => $"{FormatTypeName(type)}.{eventInfo.Name}: {FormatTypeName(eventInfo.EventHandlerType!)}",
            _ => $"{FormatTypeName(type)}.{member.Name}",
        });

    private static bool IsPublicApi(MemberInfo member) => !GeneratedRecordMembers.Contains(member.Name) && member switch
    {
        MethodInfo { IsSpecialName: true } method => method.Name.StartsWith("op_", StringComparison.Ordinal) && method.IsPublic,
        MethodBase method => method.IsPublic || method.IsFamily,
        PropertyInfo property => property.GetMethod is { IsPublic: true },
        FieldInfo field => field.IsPublic,
        _ => false, // Nested types are listed separately as exported types.
    };

    private static string FormatParameters(MethodBase method) =>
        string.Join(", ", method.GetParameters().Select(parameter => $"{(parameter.IsOptional ? "?" : "")}{FormatTypeName(parameter.ParameterType)}"));

    private static string FormatTypeKind(Type type) => type.IsInterface ? "interface" : type.IsEnum ? "enum" : type.IsValueType ? "struct" : "class";

    private static string FormatTypeName(Type type) => type switch
    {
        { IsGenericParameter: true } => type.Name,
        { IsByRef: true } => "ref " + FormatTypeName(type.GetElementType()!),
        { IsArray: true } => FormatTypeName(type.GetElementType()!) + "[]",
        { IsGenericType: true } => $"{FormatShortName(type)}[{string.Join(", ", type.GetGenericArguments().Select(FormatTypeName))}]",
        _ => FormatShortName(type),
    };

    private static string FormatShortName(Type type) =>
        (type.FullName ?? $"{type.Namespace}.{type.Name}").Split('[')[0].Replace("DynamoKv.Engine.", "", StringComparison.Ordinal).Replace("System.", "", StringComparison.Ordinal);
}
