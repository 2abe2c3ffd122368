using DynamoKv.Engine.Lessons.Steps;
using DynamoKv.Engine.Projections;
using DynamoKv.Web.UI.Views.Labels;

namespace DynamoKv.Tests.UI.Views;

/// <summary>Tests that advice names only what the user may do.</summary>
public sealed class ResponseAdviceTests
{
    private static readonly NodeId A = new("A"), B = new("B"), C = new("C");

    [Theory]
    [InlineData(Remedies.Read | Remedies.Write | Remedies.ChooseNode, null)]
    [InlineData(Remedies.ChooseNode | Remedies.HealNetwork, "Send it to another node, or heal the network.")]
    [InlineData(Remedies.RestartNodes, "Bring nodes back up.")]
    [InlineData(Remedies.ChooseQuorum, "Use a smaller R.")]
    public void A_failed_read_gets_only_the_available_remedies(Remedies remedies, string? advice) =>
        Assert.Equal(advice, ResponseAdvice.Format(Miss(OperationKind.Get, mayBeSeen: false), remedies));

    [Fact]
    public void An_uncertain_write_advises_a_read_only_if_reads_are_allowed()
    {
        var response = Miss(OperationKind.Put, mayBeSeen: true);

        Assert.Equal(RequestText.AdviceReadFirst, ResponseAdvice.Format(response, Remedies.Read));
        Assert.Null(ResponseAdvice.Format(response, Remedies.Write));
    }

    [Fact]
    public void Restart_and_heal_are_not_offered_without_a_fault() => Assert.Equal(
        Remedies.Read,
        ResponseAdvice.FindRemedies([ActKind.Get, ActKind.Restart, ActKind.Partition], ClusterSnapshot.Before([A, B])));

    private static ClientResponse.QuorumMissed Miss(OperationKind kind, bool mayBeSeen) =>
        new(new OperationId(C, 1), C, new Participation([A, B, C], [C], [], [A, B], 2), kind, mayBeSeen);
}
