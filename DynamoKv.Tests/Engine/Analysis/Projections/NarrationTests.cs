// Tests the captions that narrate requests and faults.
using static DynamoKv.Tests.Projections.EventLogBuilder;

namespace DynamoKv.Tests.Projections;

public sealed class NarrationTests
{
    private static EventLogBuilder LogWithRunningPut => new EventLogBuilder()
        .Append(A, new TraceEvent.RequestEntered(PutRequest)).Append(B, CreateCoordinatingEvent(OperationKind.Put));

    [Fact]
    public void Put_caption_names_the_node_the_value_and_the_key() => Assert.Equal(
        "A receives a request to write milk to cart.", new EventLogBuilder().Append(A, new TraceEvent.RequestEntered(PutRequest)).LastCaptionText);

    [Fact]
    public void Caption_reports_when_an_acknowledgement_completes_the_quorum() => Assert.Equal(
        "C acknowledges the write (2 so far, 2 required). Quorum reached.", LogWithRunningPut.Append(B, new TraceEvent.AnswerCounted(FirstOperationId, C, true, 2, 2)).LastCaptionText);

    [Fact]
    public void Caption_reports_the_delay_of_a_late_acknowledgement() => Assert.Equal(
        "D acknowledges the write 38 ms after the request ended.",
        LogWithRunningPut.Append(B, new TraceEvent.OperationSettled(WriteResponse))
            .Append(B, new TraceEvent.AnswerCounted(FirstOperationId, D, true, 3, 2), 38).LastCaptionText);

    [Fact]
    public void Read_caption_lists_the_siblings()
    {
        var both = SiblingSet.Of([.. MilkVersions.Siblings, .. CreateVersions("tea", 2).Siblings]);
        var read = new ClientResponse.Read(FirstOperationId, B, TwoOfThreeParticipation, both, new CausalContext(both.Context, null), []);
        Assert.Equal(
            "The client reads cart and gets 2 concurrent versions (siblings): milk and tea.",
            new EventLogBuilder().Append(A, new TraceEvent.RequestEntered(GetRequest)).Append(A, new TraceEvent.ClientAnswered(read)).LastCaptionText);
    }

    [Theory]
    [InlineData("milk", "milk")]
    [InlineData("a: b.", "a: b.")]
    [InlineData("\uFDD1x\uFDD0", "\uFFFDx\uFFFD")]
    public void Caption_keeps_the_value_separate_from_the_surrounding_text(string value, string displayed)
    {
        var put = new ClientRequest.Put(FirstOperationId, Cart, RequestOptions.None, WriteContent.Text(value), null, false);
        var caption = new EventLogBuilder().Append(A, new TraceEvent.RequestEntered(put)).LastCaption!;
        Assert.Equal($"A receives a request to write {displayed} to cart.", caption.Text);
        Assert.Equal(caption.Text, string.Concat(caption.Parts.Select(part => part.Text)));
        Assert.Equal(displayed, Assert.Single(caption.Parts, part => part.IsValue).Text);
    }

    [Fact]
    public void Caption_warns_that_a_write_that_missed_its_quorum_may_still_be_read()
    {
        var missed = new ClientResponse.QuorumMissed(
            FirstOperationId, B, new Participation([B, C, D], [B], [C, D], [], 2), OperationKind.Put, true);
        Assert.Equal(
            "The write to cart fails to reach a quorum (1 acknowledged, 2 required). Later reads may still return the value.",
            LogWithRunningPut.Append(A, new TraceEvent.ClientAnswered(missed)).LastCaptionText);
    }

    [Fact]
    public void Caption_states_no_quorum_size_if_no_replica_could_coordinate()
    {
        var missed = new ClientResponse.QuorumMissed(
            FirstOperationId, A, new Participation([B, C, D], [], [], [B, C, D], 1), OperationKind.Put, false);
        Assert.Equal(
            "A cannot reach any replica of cart (B, C, D), so the request fails.",
            LogWithRunningPut.Append(A, new TraceEvent.ClientAnswered(missed)).LastCaptionText);
    }

    [Fact]
    public void Caption_describes_the_fault_that_was_healed() => Assert.Equal(
        "Fault healed: A is cut off.",
        new EventLogBuilder().Append(null, new WorldEvent.FaultInjected("cut-1", "A is cut off"))
            .Append(null, new WorldEvent.FaultHealed("cut-1")).LastCaptionText);

    [Fact]
    public void Message_delivery_has_no_caption() =>
        Assert.Null(new EventLogBuilder().Append(B, new WorldEvent.MessageDelivered(1, A, B)).LastCaptionText);
}
