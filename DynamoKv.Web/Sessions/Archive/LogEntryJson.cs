using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using DynamoKv.Web.Sessions.Serialization;

namespace DynamoKv.Web.Sessions.Archive;

/// <summary>
/// Serializes log events as JSON for the archive. Unlike the canonical log format, this format includes stored values,
/// so a run can be displayed without being simulated again. Unknown properties are ignored.
/// </summary>
internal static class LogEntryJson
{
    private static readonly Type[] PolymorphicBaseTypes = [typeof(TraceEvent), typeof(Message), typeof(ClientRequest), typeof(ClientResponse), typeof(NodeCommand), typeof(CommandAnswer)];

    public static JsonSerializerOptions Options { get; } = new(LiveJson.Options)
    {
        TypeInfoResolver = new DefaultJsonTypeInfoResolver { Modifiers = { ConfigurePolymorphism } },
        Converters = { new MembershipViewConverter() },
    };

    /// <summary>Serializes an event as one line of JSON, without a line terminator.</summary>
    public static string Serialize(LogEntry entry) => JsonSerializer.Serialize(entry, Options);

    /// <summary>Deserializes an event. Returns null if this version cannot read the line.</summary>
    public static LogEntry? TryDeserialize(string line)
    {
        try
        {
            return JsonSerializer.Deserialize<LogEntry>(line, Options);
        }
        catch (Exception exception) when (exception is JsonException or NotSupportedException)
        {
            return null;
        }
    }

    private static void ConfigurePolymorphism(JsonTypeInfo info)
    {
        if (!PolymorphicBaseTypes.Contains(info.Type))
        {
            return;
        }

        info.PolymorphismOptions = new JsonPolymorphismOptions { TypeDiscriminatorPropertyName = "$kind" };
        foreach (var derivedType in GetDerivedTypes(info.Type))
        {
            info.PolymorphismOptions.DerivedTypes.Add(new JsonDerivedType(derivedType, derivedType.Name));
        }
    }

    private static IEnumerable<Type> GetDerivedTypes(Type baseType) =>
        baseType.Assembly.GetTypes().Where(type => !type.IsAbstract && baseType.IsAssignableFrom(type)).OrderBy(type => type.Name, StringComparer.Ordinal);
}
