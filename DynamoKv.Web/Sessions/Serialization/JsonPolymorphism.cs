using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;

namespace DynamoKv.Web.Sessions.Serialization;

/// <summary>
/// Configures polymorphic JSON for events, requests and commands. Subtypes are discovered by reflection and identified
/// by their type names.
/// </summary>
internal static class JsonPolymorphism
{
    private const string DiscriminatorProperty = "$kind";
    private static readonly Type[] BaseTypes = [typeof(TraceEvent), typeof(ClientRequest), typeof(ClientResponse), typeof(NodeCommand), typeof(CommandAnswer)];

    /// <summary>Returns the concrete subtypes of a base type, except simulator events, which are never sent.</summary>
    public static IReadOnlyList<Type> GetDerivedTypes(Type baseType) =>
        [.. baseType.Assembly.GetTypes()
            .Where(type => !type.IsAbstract && baseType.IsAssignableFrom(type) && !type.IsAssignableTo(typeof(WorldEvent)))
            .OrderBy(type => type.Name, StringComparer.Ordinal)];

    /// <summary>Registers the derived types if the given type is one of the polymorphic base types.</summary>
    public static void ConfigureTypeInfo(JsonTypeInfo info)
    {
        if (!BaseTypes.Contains(info.Type))
        {
            return;
        }

        info.PolymorphismOptions = new JsonPolymorphismOptions
        {
            TypeDiscriminatorPropertyName = DiscriminatorProperty,
            UnknownDerivedTypeHandling = JsonUnknownDerivedTypeHandling.FailSerialization,
        };
        foreach (var derivedType in GetDerivedTypes(info.Type))
        {
            info.PolymorphismOptions.DerivedTypes.Add(new JsonDerivedType(derivedType, derivedType.Name));
        }
    }
}
