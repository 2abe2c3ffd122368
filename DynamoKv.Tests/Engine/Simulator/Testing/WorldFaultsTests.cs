using DynamoKv.Client;
using DynamoKv.Engine.Testing;
using static DynamoKv.Tests.Testing.WorldTestRuns;

namespace DynamoKv.Tests.Testing;

/// <summary>Tests hand-injected and planned faults, as a real client observes them.</summary>
public sealed class WorldFaultsTests
{
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_slowdown_lasts_until_the_test_ends_it(bool settles) => Pass(async world =>
    {
        var ann = world.Client("ann");
        world.Nodes.ToList().ForEach(node => world.Faults.Slow(node, TimeSpan.FromMilliseconds(100)));
        await world.DelayAsync(TimeSpan.FromMinutes(2));
        Assert.InRange(await TimeReadAsync(), 100, 900);

        world.Nodes.Where(_ => !settles).ToList().ForEach(world.Faults.EndSlow);
        await (settles ? world.SettleAsync() : world.DelayAsync(TimeSpan.FromSeconds(1)));

        Assert.InRange(await TimeReadAsync(), 0, 50);

        async Task<double> TimeReadAsync()
        {
            var start = world.Elapsed;
            await ann.ReadAsync();
            return (world.Elapsed - start).TotalMilliseconds;
        }
    });

    [Theory]
    [InlineData(-1, null)]
    [InlineData(1, 0.5)]
    [InlineData(1, 10.0)] // The cluster has no service time to multiply.
    public void An_invalid_slowdown_is_refused(int milliseconds, double? times) => Pass(world =>
    {
        Assert.ThrowsAny<ArgumentException>(() => world.Faults.Slow("A", TimeSpan.FromMilliseconds(milliseconds), times));
        return Task.CompletedTask;
    });

    [Fact]
    public void A_write_is_applied_although_its_response_is_lost()
    {
        var result = Pass(async world =>
        {
            var ann = world.Client("ann");
            world.Faults.LoseNextResponse("ann");

            Assert.Equal(WriteOutcome.Unknown, await ann.WriteAsync("milk"));
            Assert.Equal("milk", await ann.ReadAsync());
        });

        Assert.Equal(
            [AttemptOutcome.ConnectionLost, AttemptOutcome.Succeeded], result.Attempts.Select(one => one.Outcome));
        Assert.IsType<ClientResponse.Written>(result.Attempts[0].Response);
    }

    [Theory]
    [InlineData(nameof(ClientFaultKind.DropRequest), "", "")]
    [InlineData(nameof(ClientFaultKind.LoseResponse), "milk", "milk")]
    [InlineData(nameof(ClientFaultKind.DelayRequest), "", "milk")]
    public void A_planned_client_fault_leaves_the_outcome_unknown(string kind, string atFirst, string inTheEnd)
    {
        var fault = new ClientFault("ann", 2, Enum.Parse<ClientFaultKind>(kind), Seconds(20));

        var result = Pass(
            async world =>
            {
                var ann = world.Client("ann");
                await ann.ReadAsync();
                Assert.Equal(WriteOutcome.Unknown, await ann.WriteAsync("milk"));
                Assert.Equal(atFirst, await ann.ReadAsync());
                await world.SettleAsync();
                Assert.Equal(inTheEnd, await ann.ReadAsync());
            },
            Calm with { ClientFaults = [fault] });

        Assert.Single(result.Attempts, attempt => attempt.Loss is not null || attempt.Delay is not null);
    }

    [Theory]
    [InlineData(OperationKind.Put)]
    [InlineData(OperationKind.Delete)]
    public void A_write_loss_skips_reads_and_other_clients(OperationKind kind) => Pass(async world =>
    {
        var ann = world.Client("ann");
        world.Faults.LoseNextWriteResponse("ann");

        await world.Client("bob").PutAsync(KeyContext.Blind("k"), "eggs", cancellationToken: NoToken);
        var context = (await ann.GetAsync("k", cancellationToken: NoToken)).Context;
        await (kind == OperationKind.Put
            ? ann.PutAsync(context, "milk", cancellationToken: NoToken)
            : ann.DeleteAsync(context, cancellationToken: NoToken));
        await ann.WriteAsync("tea");

        var lost = Assert.Single(world.Attempts, attempt => attempt.Outcome != AttemptOutcome.Succeeded);
        Assert.Equal(("ann", 2, kind), (lost.Client, lost.Number, lost.Operation));
    });

    [Fact]
    public void Settling_discards_an_unused_write_loss() => Pass(async world =>
    {
        var ann = world.Client("ann");
        world.Faults.LoseNextWriteResponse("ann");

        await world.SettleAsync();

        Assert.Equal(WriteOutcome.Applied, await ann.WriteAsync("milk"));
    });

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void The_rejection_of_a_conditional_write_can_be_lost(bool onlyWrites) => Pass(async world =>
    {
        var (ann, ifPresent) = (world.Pin("ann", "A"), new WriteOptions { IfMatch = "*" });
        Action<string> lose = onlyWrites ? world.Faults.LoseNextWriteResponse : world.Faults.LoseNextResponse;
        lose("ann");

        var first = await ann.PutAsync(KeyContext.Blind("k"), "milk", ifPresent, NoToken);
        var second = await ann.PutAsync(KeyContext.Blind("k"), "milk", ifPresent, NoToken);

        Assert.Equal(WriteOutcome.Unknown, first.Outcome);
        Assert.Equal(WriteOutcome.ConditionFailed, second.Outcome);
    });

    [Fact]
    public void The_client_fails_over_to_the_node_that_it_can_reach() => Pass(async world =>
    {
        var ann = world.Client("ann");
        world.Faults.Disconnect("ann", "A", "B", "D", "E");

        await Task.WhenAll(ann.WriteAsync("eggs"), ann.WriteAsync("milk"));

        Assert.Contains(world.Attempts, attempt => attempt.Outcome == AttemptOutcome.Refused);
        var accepted = world.Attempts.Where(attempt => attempt.Outcome != AttemptOutcome.Refused);
        Assert.Equal(["C", "C"], accepted.Select(attempt => attempt.Node));
    });

    [Fact]
    public void A_disconnected_client_reaches_no_node_until_the_network_heals() => Pass(async world =>
    {
        var ann = world.Client("ann");
        world.Faults.Disconnect("ann");
        var error = await Assert.ThrowsAsync<DynamoKvException>(() => ann.ReadAsync());
        Assert.Equal(DynamoKvError.Unreachable, error.Error);

        world.Faults.Heal();

        Assert.Equal(WriteOutcome.Applied, await ann.WriteAsync("milk"));
    });

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_crash_breaks_the_connections_to_the_node(bool isPlanned) => Pass(
        async world =>
        {
            var write = world.Pin("ann", "A").WriteAsync("milk");
            await world.DelayAsync(Seconds(0.0005));
            if (!isPlanned)
            {
                world.Faults.Crash("A");
                world.Faults.Restart("A");
            }

            Assert.Equal(WriteOutcome.Unknown, await write);
            Assert.Equal(AttemptOutcome.ConnectionLost, Assert.Single(world.Attempts).Outcome);
        },
        isPlanned ? WithFaults(PlanCrash("A", 0.0005, 1)) : Calm);

    [Fact]
    public void A_paused_node_applies_a_write_after_the_client_has_timed_out() => Pass(async world =>
    {
        var node = world.ReplicasOf("k")[0];
        var ann = world.Pin("ann", node, timeout: 0.5);
        world.Faults.Pause(node);
        Assert.Equal(WriteOutcome.Unknown, await ann.WriteAsync("milk"));
        Assert.Equal((AttemptOutcome.Abandoned, Seconds(0.5)), (world.Attempts[0].Outcome, world.Elapsed));

        world.Faults.Resume(node);

        Assert.Equal("milk", await ann.ReadAsync());
    });

    [Fact]
    public void The_nodes_that_a_partition_omits_form_one_more_group() => Pass(async world =>
    {
        var ann = world.Pin("ann", "A");
        world.Faults.Partition(["A"]);
        await Assert.ThrowsAsync<DynamoKvException>(() => ann.ReadAsync());
        await Assert.ThrowsAsync<DynamoKvException>(
            () => ann.ListKeysAsync(null, NoToken).ToListAsync(NoToken).AsTask());
        Assert.Equal(WriteOutcome.Applied, await world.Pin("bob", "B").WriteAsync("milk"));

        world.Faults.Heal();
        await world.DelayAsync(Seconds(15));

        Assert.Equal("milk", await ann.ReadAsync());
        Assert.Equal(["k"], await ann.ListKeysAsync(null, NoToken).ToListAsync(NoToken));
    });

    [Fact]
    public void Keys_can_be_listed_until_a_write_quorum_is_down() => Pass(async world =>
    {
        var replicas = world.ReplicasOf("k");
        var ann = world.Pin("ann", replicas[0]);
        await ann.WriteAsync("milk");

        world.Faults.Crash(replicas[1]);
        Assert.Equal(["k"], await ann.ListKeysAsync(null, NoToken).ToListAsync(NoToken));

        world.Faults.Crash(replicas[2]);
        await Assert.ThrowsAsync<DynamoKvException>(
            () => ann.ListKeysAsync(null, NoToken).ToListAsync(NoToken).AsTask());
    });

    [Fact]
    public void A_fault_of_the_test_outlasts_the_planned_faults()
    {
        var worldCase = WithFaults(PlanCrash("A", 0, 1), PlanCrash("B", 0));

        Pass(
            async world =>
            {
                await world.DelayAsync(Seconds(0.5));
                world.Faults.Crash("A");
                await world.DelayAsync(Seconds(5));
                await Assert.ThrowsAsync<DynamoKvException>(() => world.Pin("ann", "A").ReadAsync());
                Assert.Equal(AttemptOutcome.Refused, world.Attempts[0].Outcome);

                world.Faults.Restart("A");

                Assert.Equal("", await world.Pin("bob", "B").ReadAsync());
            },
            worldCase with { File = worldCase.File with { Until = Seconds(2) } });
    }

    [Fact]
    public void Unknown_names_and_impossible_partitions_are_rejected() => Pass(world =>
    {
        var faults = world.Faults;
        Assert.Contains("A, B, C, D, E", Reject(() => faults.Crash("Z")), StringComparison.Ordinal);
        Assert.Contains("no client 'ann'", Reject(() => faults.LoseNextResponse("ann")), StringComparison.Ordinal);
        Assert.Contains("more than once", Reject(() => faults.Partition(["A"], ["A", "B"])), StringComparison.Ordinal);
        Assert.Contains("two groups", Reject(() => faults.Partition(world.Nodes)), StringComparison.Ordinal);
        Assert.Contains("two groups", Reject(() => faults.Partition(["A"], [])), StringComparison.Ordinal);
        return Task.CompletedTask;

        static string Reject(Action action) => Assert.Throws<ArgumentException>(action).Message;
    });
}
