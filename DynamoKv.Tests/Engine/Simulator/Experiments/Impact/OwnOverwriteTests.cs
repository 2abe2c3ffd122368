using DynamoKv.Engine.Experiments.Impact;

namespace DynamoKv.Tests.Experiments.Impact;

/// <summary>Tests which overwrites the impact table counts as losses with last-write-wins.</summary>
public sealed class OwnOverwriteTests
{
    [Theory]
    [InlineData("production", 1, "0s", false)]
    [InlineData("production", 1, "-5s", true)]
    [InlineData("production", 4, "0s", true)]
    [InlineData("plain", 1, "0s", true)]
    public void One_client_with_correct_clocks_loses_nothing(string profile, int clients, string offset, bool loses) =>
        Assert.Equal(loses, Count(profile, clients, offset, "none").Value > 0);

    [Fact]
    public void A_client_that_reads_first_has_every_loss_counted()
    {
        var lost = Count("production", 1, "-5s", "replace");

        // Only the last write of each of the five keys could be lost if its successor excused a write.
        Assert.InRange(lost.Value!.Value, 6, double.MaxValue);
        Assert.False(lost.IsLowerBound);
    }

    private static ImpactValue Count(string profile, int clients, string offset, string modify) => ImpactScenario.Run(
        $"cluster: {{ nodes: 3, profile: {profile}, versions: {{ mode: last_write_wins }} }}",
        string.Create(
            CultureInfo.InvariantCulture,
            $"workload: {{ clients: {clients}, rate: {{ closed: true, think: 20ms }}, keys: {{ count: 5 }}, "
            + $"put: {{ modify: {modify} }} }}"),
        $"faults: [ {{ id: f, at: 500ms, clock: {{ node: B, offset: {offset} }} }} ]",
        "repeat: 2").Reports[0].Impact![Harm.LostWrites];
}
