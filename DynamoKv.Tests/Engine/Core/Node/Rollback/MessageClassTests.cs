using System.Runtime.CompilerServices;
using DynamoKv.Engine.Node.Rollback;

namespace DynamoKv.Tests.Node.Rollback;

/// <summary>Checks that the outbox filters have a rule for every message.</summary>
public sealed class MessageClassTests
{
    private static readonly Message[] OneOfEachType =
    [
        .. typeof(Message).Assembly.GetTypes().Where(type => !type.IsAbstract && type.IsSubclassOf(typeof(Message)))
            .Select(RuntimeHelpers.GetUninitializedObject).Cast<Message>(),
    ];

    [Fact]
    public void Every_message_has_a_class() =>
        Assert.All(OneOfEachType, message => Assert.NotNull(MessageClass.Of(message)));

    [Fact]
    public void A_draining_node_sends_only_probes_and_control_messages()
    {
        var (recovery, outbox) = (new RecoveryState(), new Outbox(isTracing: false));
        recovery.BeginAudit();
        Array.ForEach(OneOfEachType, message => outbox.Send(new NodeId("B"), message));

        WithheldRowFilter.Apply(recovery, outbox, start: 0);

        Assert.Equal(
            [nameof(MessageClass.Control), nameof(MessageClass.Probe)],
            outbox.Messages.Select(sent => MessageClass.Of(sent.Message).GetType().Name).Distinct()
                .Order(StringComparer.Ordinal));
    }
}
