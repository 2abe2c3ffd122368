using System.Collections.Concurrent;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;

namespace DynamoKv.Client.Json;

/// <summary>Reads a stack in its stored order. The serializer would reverse it on every read.</summary>
internal sealed class StackOrderReader : JsonConverterFactory
{
    private static readonly Type[] StackTypes =
        [typeof(Stack<>), typeof(ConcurrentStack<>), typeof(ImmutableStack<>), typeof(IImmutableStack<>)];

    /// <summary>Returns the element type of a stack that this converter reads, which its contract omits.</summary>
    public static Type? FindElementType(JsonTypeInfo type) =>
        type.Converter.GetType().DeclaringType == typeof(StackOrderReader) ? type.Type.GenericTypeArguments[0] : null;

    public override bool CanConvert(Type typeToConvert) =>
        typeToConvert.IsGenericType && StackTypes.Contains(typeToConvert.GetGenericTypeDefinition());

    public override JsonConverter? CreateConverter(Type typeToConvert, JsonSerializerOptions options) =>
        (JsonConverter?)Activator.CreateInstance(
            typeof(StackConverter<,>).MakeGenericType(typeToConvert, typeToConvert.GenericTypeArguments[0]));

    private sealed class StackConverter<TStack, TElement> : JsonConverter<TStack>
        where TStack : IEnumerable<TElement>
    {
        public override TStack Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options)
        {
            var bottomFirst = JsonSerializer.Deserialize<List<TElement>>(ref reader, options)!;
            bottomFirst.Reverse();
            return typeToConvert.IsAssignableFrom(typeof(ImmutableStack<TElement>))
                ? (TStack)(object)ImmutableStack.CreateRange(bottomFirst)
                : (TStack)Activator.CreateInstance(typeToConvert, bottomFirst)!;
        }

        public override void Write(Utf8JsonWriter writer, TStack value, JsonSerializerOptions options) =>
            JsonSerializer.Serialize<IEnumerable<TElement>>(writer, value, options);
    }
}
