// Checks that an event's subjects include every key and operation that the event refers to.
using System.Reflection;

namespace DynamoKv.Tests.Protocol;

public sealed class EventSubjectTests
{
    private static readonly Key SampleKey = (Key)ProtocolSamples.Create(typeof(Key));

    /// <summary>Properties that use a key only as a scan cursor. Such a key is not a subject of the event.</summary>
    private static readonly string[] CursorPropertyNames = ["After", "Next", "Reached"];

    /// <summary>The namespaces of the nested types that can contain a key.</summary>
    private static readonly string?[] ProtocolNamespaces = [typeof(TraceEvent).Namespace, typeof(KeyDigest).Namespace];

    /// <summary>All event types except MessageSent, whose subject depends on the message it carries.</summary>
    public static TheoryData<Type> EventTypes => new(GetConcreteSubtypes(typeof(TraceEvent)).Where(kind => kind != typeof(WorldEvent.MessageSent)));

    /// <summary>All message types except membership messages, which contain no keys.</summary>
    public static TheoryData<Type> MessageTypes => new(GetConcreteSubtypes(typeof(Message)).Where(kind => !kind.IsSubclassOf(typeof(Message.OfMembership))));

    [Theory]
    [MemberData(nameof(EventTypes))]
    public void Event_subject_includes_every_key_and_operation_in_the_event(Type kind)
    {
        var what = (TraceEvent)ProtocolSamples.Create(kind);
        Assert.Equal(ContainsType(kind, typeof(Key), []), EventSubject.Names(what, SampleKey));
        Assert.Equal(ContainsType(kind, typeof(OperationId), []), EventSubject.OperationOf(what) is not null);
        Assert.False(EventSubject.Names(what, Key.Of("another")));
    }

    [Theory]
    [MemberData(nameof(MessageTypes))]
    public void Subjects_of_a_send_event_include_every_key_in_the_message(Type kind)
    {
        var sent = new WorldEvent.MessageSent(1, new NodeId("a"), new NodeId("b"), (Message)ProtocolSamples.Create(kind), ArrivesAt: null);
        Assert.Equal(ContainsType(kind, typeof(Key), []), EventSubject.Names(sent, SampleKey));
        Assert.False(EventSubject.Names(sent, Key.Of("another")));
    }

    [Fact]
    public void Subjects_of_an_event_include_its_main_key() => Assert.All(
        GetConcreteSubtypes(typeof(TraceEvent)).Select(kind => (TraceEvent)ProtocolSamples.Create(kind)),
        what => Assert.True(EventSubject.KeyOf(what) is not { } key || EventSubject.Names(what, key)));

    private static Type[] GetConcreteSubtypes(Type root) =>
        [.. root.Assembly.GetTypes().Where(type => !type.IsAbstract && root.IsAssignableFrom(type)).OrderBy(type => type.Name, StringComparer.Ordinal)];

    /// <summary>Returns true if the type has a member of the given type at any nesting depth.</summary>
    private static bool ContainsType(Type type, Type wanted, HashSet<Type> seen)
    {
        var inner = Nullable.GetUnderlyingType(type) ?? type;
        if (inner.IsGenericType && inner.GetGenericTypeDefinition() == typeof(ImmutableArray<>))
        {
            inner = inner.GetGenericArguments()[0];
        }

        return inner == wanted || (seen.Add(inner) && ProtocolNamespaces.Contains(inner.Namespace) && !inner.IsEnum
            && inner.GetProperties(BindingFlags.Public | BindingFlags.Instance)
                .Any(part => part.GetIndexParameters().Length == 0 && !CursorPropertyNames.Contains(part.Name) && ContainsType(part.PropertyType, wanted, seen)));
    }
}
