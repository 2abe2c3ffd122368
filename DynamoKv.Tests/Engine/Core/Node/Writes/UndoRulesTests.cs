using DynamoKv.Engine.DataApi;

namespace DynamoKv.Tests.Node.Writes;

/// <summary>Tests which keys an undo selects, and that its writes never replace a client's later change.</summary>
public sealed class UndoRulesTests
{
    private const string CartKey = "cart";

    private static readonly Instant Now = At(100);
    private static readonly UndoRules Rules = new(At(10), At(20), RestoresMissingKeys: false);
    private static readonly WriteContent[] BackedUp = [Import("milk", 1), Import("tea", 2)];

    // Each version is a value and its write time. "-" is a tombstone, and "*" marks a copy from this backup.
    [Theory]
    [InlineData("wrong@10", "Restore")]
    [InlineData("-@20", "Restore")]
    [InlineData("wrong@12 -@15", "Restore")]
    [InlineData("milk@15", "Restore")]
    [InlineData("wrong@9", "BeforePeriod")]
    [InlineData("milk@5 wrong@15", "BeforePeriod")]
    [InlineData("wrong@21", "AfterPeriod")]
    [InlineData("wrong@15 -@21", "AfterPeriod")]
    [InlineData("milk@30", "AfterPeriod")]
    [InlineData("*milk@30", "Restore")]
    [InlineData("*milk@30 later@31", "AfterPeriod")]
    [InlineData("*milk@30 *tea@30", "Same")]
    [InlineData("milk@1 tea@2 -@15", "Same")]
    [InlineData("", "Missing")]
    public void A_key_is_restored_only_if_all_its_versions_are_from_the_period(string versions, string expected)
    {
        var stored = SiblingSet.Of(versions.Split(' ', StringSplitOptions.RemoveEmptyEntries).Select(Parse));

        Assert.Equal(expected, Rules.Decide(stored, BackedUp, Now).ToString());
    }

    [Fact]
    public void A_missing_key_is_restored_on_request() => Assert.Equal(
        UndoDecision.Restore, (Rules with { RestoresMissingKeys = true }).Decide(SiblingSet.Empty, BackedUp, Now));

    [Theory]
    [InlineData(null, 500, "Restore")]
    [InlineData(500, null, "Restore")]
    [InlineData(490, 500, "Restore")]
    [InlineData(500, 500, "Same")]
    public void A_change_of_only_the_expiry_is_undone(int? storedExpiry, int? backedUpExpiry, string expected)
    {
        var stored = WriteContent.Text("milk") with { TimeToLive = GetTimeToLive(storedExpiry, At(15)) };
        var backedUp = Import("milk", 1) with { TimeToLive = GetTimeToLive(backedUpExpiry, Now) };

        var decision = Rules.Decide(SiblingSet.Of([CreateVersion(stored, 15, index: 0)]), [backedUp], Now);

        Assert.Equal(expected, decision.ToString());

        static TimeSpan? GetTimeToLive(int? expiry, Instant now) => expiry is { } due ? At(due) - now : null;
    }

    [Fact]
    public void The_writes_replace_the_selected_versions_with_every_sibling()
    {
        using var cluster = new TestCluster();
        var writes = SelectMistake(cluster);

        Assert.All(writes, write => Assert.IsType<ClientResponse.Written>(Send(cluster, write)));

        AssertValues(cluster, "milk", "tea");
    }

    [Theory]
    [InlineData(0, false)]
    [InlineData(0, true)]
    [InlineData(1, false)]
    [InlineData(1, true)]
    public void A_client_change_stops_the_remaining_writes(int completedWrites, bool isDelete)
    {
        using var cluster = new TestCluster();
        var writes = SelectMistake(cluster);
        writes[..completedWrites].ForEach(write => Send(cluster, write));
        var via = cluster.GetReplicas(CartKey)[2];
        _ = isDelete ? cluster.Delete(via, CartKey) : cluster.Put(via, CartKey, "later");
        cluster.Deliver();

        Assert.IsType<ClientResponse.Changed>(Send(cluster, writes[completedWrites]));

        AssertValues(cluster, isDelete ? [] : ["later"]);
    }

    [Fact]
    public void Two_concurrent_undos_do_not_duplicate_a_sibling()
    {
        using var cluster = new TestCluster();
        var writes = SelectMistake(cluster);
        writes.ForEach(write => Send(cluster, write));

        Assert.All(writes, write => Assert.IsType<ClientResponse.Changed>(Send(cluster, write)));

        AssertValues(cluster, "milk", "tea");
    }

    private static List<ClientRequest.Put> SelectMistake(TestCluster cluster)
    {
        cluster.Put(cluster.NodeIds[0], CartKey, "wrong");
        var get = cluster.Deliver().Get(cluster.NodeIds[0], CartKey);
        var read = Assert.IsType<ClientResponse.Read>(cluster.Deliver().Responses[get]);
        return [.. UndoRules.CreateWrites(Key.Of(CartKey), BackedUp, read.Context)];
    }

    private static ClientResponse Send(TestCluster cluster, ClientRequest.Put write)
    {
        var operation = cluster.Submit(cluster.GetNonReplica(CartKey), write);
        return cluster.Deliver().Responses[operation];
    }

    private static void AssertValues(TestCluster cluster, params string[] expected) => Assert.All(
        cluster.GetReplicas(CartKey),
        replica => Assert.Equal(expected, cluster.GetStoredVersions(replica, CartKey).Siblings
            .Where(version => !version.IsTombstone).Select(version => version.ValueAsText()).Order()));

    private static Sibling Parse(string text, int index)
    {
        var parts = text.Split('@');
        var content = parts[0] switch
        {
            "*milk" => BackedUp[0],
            "*tea" => BackedUp[1],
            "-" => WriteContent.None,
            var value => WriteContent.Text(value),
        };
        return CreateVersion(content, int.Parse(parts[1], CultureInfo.InvariantCulture), index);
    }

    private static Sibling CreateVersion(WriteContent content, int writtenAt, int index) => Sibling.Create(
        CreateDot(10 + index), VectorClock.Empty, content, ReferenceEquals(content, WriteContent.None), At(writtenAt));

    private static WriteContent Import(string value, int writtenAt) =>
        new ImportOrigin(writtenAt, CurrentAt: 5, CreateDot(writtenAt)).AddTo(WriteContent.Text(value));

    private static Dot CreateDot(int counter) => new(new VersionActor(new NodeId("A"), 1), counter);

    private static Instant At(int seconds) => Instant.After(TimeSpan.FromSeconds(seconds));
}
