using DynamoKv.Engine.Testing;
using DynamoKv.Engine.Testing.Search;

namespace DynamoKv.Tests.Testing.Search;

/// <summary>Tests the strings that reproduce a failure.</summary>
public sealed class WorldCaseTextTests
{
    private const string Version1 =
        "v1.ktRsq2NkTszLY2JqeL_TRL04NTXFSsGcKzmntLgktciKS0EhLz8ltdhKoVohOb80r8RKwVihlgsA";

    private static readonly WorldCase Default = new(TestSettings.ParseSections(null, []), []);

    [Fact]
    public void Generated_cases_run_the_same_after_a_round_trip()
    {
        var file = TestSettings.ParseSections(
            "cluster: { nodes: { count: 4 } }\n"
            + "hunt: { faults: [crash, pause, partition, link, disk_loss, clock, membership, rollback] }",
            ["cluster", "hunt"]);
        var generator = new WorldCaseGenerator(file, Execute(new WorldCase(file, [])));

        Assert.All(Enumerable.Range(300, 15).Select(generator.Generate), generated => Assert.Equal(
            Execute(generated).ComputeFingerprint(),
            Execute(WorldCaseText.Parse(WorldCaseText.Format(generated))).ComputeFingerprint()));
    }

    [Fact]
    public void Reads_a_case_of_version_1()
    {
        var (file, faults) = WorldCaseText.Parse(Version1);

        Assert.Equal([new ClientFault("ann", 2, ClientFaultKind.DelayRequest, TimeSpan.FromSeconds(11))], faults);
        Assert.Equal((7UL, 3), (file.Seed, file.Cluster.Nodes.Length));
        Assert.Equal((ProtocolProfile.Plain, true), (file.Cluster.Profile, file.Cluster.SlowNodesQueue));
    }

    [Fact]
    public void Reads_the_order_of_a_released_case() => Assert.Equal(
        "ann bob bob ann",
        string.Join(' ', WorldCaseText.Parse("v4.scBURmMQLE5NTbFSMLIwMDM3MjG0MOJiZGBgYk7My2NOyk-CM1gYGBkZAA").Order));

    [Fact]
    public void A_new_case_keeps_the_production_profile() => Assert.Equal(
        ProtocolProfile.Production, WorldCaseText.Parse(WorldCaseText.Format(Default)).File.Cluster.Profile);

    [Theory]
    [InlineData("pays [é]", "", "")]
    [InlineData(null, "ann", "")]
    [InlineData("", "ann,bob", "client,bob,ann,ann,bob")]
    public async Task A_program_keeps_its_test_users_and_order(string? test, string users, string order)
    {
        var text = WorldCaseText.Format(Default with
        {
            Test = test,
            Users = [.. users.Split(',', StringSplitOptions.RemoveEmptyEntries)],
            Order = [.. order.Split(',', StringSplitOptions.RemoveEmptyEntries)],
            ClientFaults = [new("ann", 1, ClientFaultKind.DropRequest)],
        });

        var parsed = WorldCaseText.Parse(text);

        Assert.Equal(
            (test, users, order), (parsed.Test, string.Join(',', parsed.Users), string.Join(',', parsed.Order)));
        Assert.True(parsed.IsFromProgram);
        var error = await Assert.ThrowsAsync<FormatException>(
            () => Simulate.ReplayAsync(text, HuntedPrograms.UnionCart));
        Assert.Contains("dynamokv test --replay", error.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("client", true)]
    [InlineData("ann", false)]
    public void Other_cases_keep_version_3(string client, bool isFromProgram)
    {
        var text = WorldCaseText.Format(Default with { ClientFaults = [new(client, 1, ClientFaultKind.DropRequest)] });

        Assert.StartsWith("v3.", text, StringComparison.Ordinal);
        Assert.Equal(isFromProgram, WorldCaseText.Parse(text).IsFromProgram);
    }

    [Fact]
    public void Rejects_every_truncated_case() => Assert.All(
        Enumerable.Range(0, Version1.Length),
        length => Assert.Throws<FormatException>(() => WorldCaseText.Parse(Version1[..length])));

    [Fact]
    public void Rejects_a_changed_character() => AssertRejected($"{Version1[..12]}_{Version1[13..]}", "damaged");

    [Fact]
    public void Rejects_an_unknown_version() => AssertRejected($"v5{Version1[2..]}", "newer version");

    [Fact]
    public void Rejects_an_invalid_fault() => AssertRejected(
        WorldCaseText.Format(Default with { ClientFaults = [new("ann", 0, ClientFaultKind.DropRequest)] }), "damaged");

    [Fact]
    public void Rejects_a_case_that_expands_past_the_limit()
    {
        var fault = new ClientFault(new string('a', WorldCaseText.MaxBodyBytes), 1, ClientFaultKind.DropRequest);

        AssertRejected(WorldCaseText.Format(Default with { ClientFaults = [fault] }), "damaged");
    }

    private static WorldRunResult Execute(WorldCase worldCase) =>
        WorldRunner.Execute(worldCase, HuntedPrograms.UnionCart);

    private static void AssertRejected(string text, string reason) => Assert.Contains(
        reason, Assert.Throws<FormatException>(() => WorldCaseText.Parse(text)).Message, StringComparison.Ordinal);
}
