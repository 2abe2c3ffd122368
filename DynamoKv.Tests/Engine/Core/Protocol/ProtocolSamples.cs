using System.Collections;

namespace DynamoKv.Tests.Protocol;

/// <summary>Creates a fully populated sample of any protocol type and formats values for comparison.</summary>
internal static class ProtocolSamples
{
    private static readonly Dot SampleDot = new(new VersionActor(new NodeId("n2"), 7), 3);

    private static readonly VectorClock SampleClock = VectorClock.Of([new ClockEntry(new VersionActor(new NodeId("n1"), 5), 9, new Instant(4))]);

    private static readonly Dictionary<Type, object> SamplesByType = new()
    {
        [typeof(NodeId)] = new NodeId("n1"),
        [typeof(Key)] = Key.Of("tea/ü"),
        [typeof(Instant)] = new Instant(1_234_567),
        [typeof(string)] = "words",
        [typeof(bool)] = true,
        [typeof(int)] = 3,
        [typeof(long)] = 4_000_000_000L,
        [typeof(ulong)] = ulong.MaxValue,
        [typeof(uint)] = uint.MaxValue,
        [typeof(double)] = double.PositiveInfinity,
        [typeof(TimeSpan)] = TimeSpan.FromMilliseconds(1.5),
        [typeof(VectorClock)] = SampleClock,
        [typeof(SiblingSet)] = SiblingSet.Of([new Sibling(SampleDot, SampleClock, "ö"u8.ToArray(), "text/html", new Instant(8), false) { ExpiresAt = new Instant(99) }]),
        [typeof(CausalContext)] = new CausalContext(SampleClock, new NodeId("n3")),
        [typeof(WriteContent)] = WriteContent.Text("milk") with { TimeToLive = TimeSpan.FromMinutes(2) },
        [typeof(Participation)] = new Participation(CreateNodeIds("n1", "n2", "n3"), CreateNodeIds("n1"), CreateNodeIds("n2"), CreateNodeIds("n3"), 2)
            .WithHinted([new FallbackReplica(new NodeId("n1"), new NodeId("n4"))]),
        [typeof(RingPosition)] = new RingPosition(17),
    };

    public static object Create(Type type)
    {
        if (SamplesByType.TryGetValue(type, out var known))
        {
            return known;
        }

        if (Nullable.GetUnderlyingType(type) is { } inner)
        {
            return Create(inner);
        }

        if (type.IsEnum)
        {
            return Enum.GetValues(type).Cast<object>().Last();
        }

        if (type.IsGenericType && type.GetGenericTypeDefinition() == typeof(ImmutableArray<>))
        {
            return CreateArray(type.GetGenericArguments()[0]);
        }

        return type.IsAbstract ? Create(GetConcreteSubtypes(type)[^1]) : Construct(type);
    }

    /// <summary>Formats a value recursively, so that equal strings imply equal public state.</summary>
    public static string FormatDeep(object? value) => value switch
    {
        null => "-",
        string text => text,
        SiblingSet versions => Convert.ToHexString(versions.Encode()),
        ReadOnlyMemory<byte> bytes => Convert.ToHexString(bytes.Span),
        IFormattable plain when value.GetType().IsPrimitive || value is Enum or TimeSpan => plain.ToString(null, CultureInfo.InvariantCulture),
        IEnumerable items => $"[{string.Join(", ", items.Cast<object?>().Select(FormatDeep))}]",
        _ => $"{value.GetType().Name}({string.Join(", ", value.GetType().GetProperties()
            .Where(part => part.GetIndexParameters().Length == 0 && !part.GetMethod!.IsStatic && part.PropertyType != typeof(Type))
            .OrderBy(part => part.Name, StringComparer.Ordinal).Select(part => $"{part.Name}={FormatDeep(part.GetValue(value))}"))})",
    };

    private static object Construct(Type type)
    {
        var constructor = type.GetConstructors().OrderByDescending(one => one.GetParameters().Length).First();
        return constructor.Invoke([.. constructor.GetParameters().Select(part => Create(part.ParameterType))]);
    }

    private static object CreateArray(Type item)
    {
        var create = typeof(ImmutableArray).GetMethods().Single(method => method.Name == nameof(ImmutableArray.Create)
            && method.IsGenericMethod && method.GetParameters() is [{ ParameterType.IsSZArray: true }]).MakeGenericMethod(item);
        var items = Array.CreateInstance(item, 2);
        items.SetValue(Create(item), 0);
        items.SetValue(Create(item), 1);
        return create.Invoke(null, [items])!;
    }

    private static Type[] GetConcreteSubtypes(Type root) =>
        [.. root.Assembly.GetTypes().Where(type => !type.IsAbstract && root.IsAssignableFrom(type)).OrderBy(type => type.Name, StringComparer.Ordinal)];

    private static ImmutableArray<NodeId> CreateNodeIds(params string[] names) => [.. names.Select(name => new NodeId(name))];
}
