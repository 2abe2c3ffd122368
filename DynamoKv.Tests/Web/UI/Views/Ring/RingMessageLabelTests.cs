// Tests the labels shown on in-flight messages.
using DynamoKv.Web.UI.Views.Ring.Animation;
using Key = DynamoKv.Engine.Primitives.Key;

namespace DynamoKv.Tests.UI.Views.Ring;

public sealed class RingMessageLabelTests
{
    private static readonly OperationId PutOperationId = new(new NodeId("A"), 1);

    [Fact]
    public void A_message_that_carries_a_value_is_labeled_with_that_value()
    {
        var milk = CreateVersions("milk", 1);
        Assert.Equal(new RingMessageLabel("milk", true), RingMessageLabel.Create(new Message.ReplicaPut(PutOperationId, Key.Of("drink"), milk, 0)));
        Assert.Equal(new RingMessageLabel("milk", true), RingMessageLabel.Create(new Message.ReplicaGetAnswered(PutOperationId, milk)));
        var both = VersionRules.For(VersionMode.Dotted).Merge(milk, CreateVersions("oat", 2));
        Assert.Equal(new RingMessageLabel("2 versions", true), RingMessageLabel.Create(new Message.ReadRepair(PutOperationId, Key.Of("drink"), both)));
    }

    [Fact]
    public void Messages_without_a_value_are_shown_as_symbols()
    {
        Assert.Equal(new RingMessageLabel("?", false), RingMessageLabel.Create(new Message.ReplicaGet(PutOperationId, Key.Of("drink"), 0)));
        Assert.Equal(new RingMessageLabel("✓", false), RingMessageLabel.Create(new Message.ReplicaPutAcknowledged(PutOperationId)));
        Assert.Equal(new RingMessageLabel("!", false), RingMessageLabel.Create(new Message.ReplicaPutRefused(PutOperationId, RefusalReason.DiskFull)));
        Assert.Equal(new RingMessageLabel("–", false), RingMessageLabel.Create(new Message.ReplicaGetAnswered(PutOperationId, SiblingSet.Empty)));
    }

    [Fact]
    public void A_message_in_a_real_cluster_has_a_blank_value_label() =>
        Assert.Equal(new RingMessageLabel("", true), RingMessageLabel.Create(SeenMessage.Copy));

    private static SiblingSet CreateVersions(string value, int counter) => VersionRules.For(VersionMode.Dotted).Put(
        SiblingSet.Empty, null, new WriteContent(System.Text.Encoding.UTF8.GetBytes(value), WriteContent.TextContentType), false,
        new Dot(new VersionActor(new NodeId("A"), 1), counter), Instant.Zero);
}
