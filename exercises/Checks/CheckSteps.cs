using DynamoKv.Client;
using DynamoKv.Engine.Testing;

namespace DynamoKv.Exercises.Checks;

/// <summary>The settings and steps that the checks share.</summary>
internal static class CheckSteps
{
    public const int Replicas = 3;

    private static readonly TimeSpan FaultPeriod = TimeSpan.FromSeconds(20);
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(30);

    /// <summary>Hunts in a cluster with the given number of nodes, in which R and W both equal the quorum.</summary>
    /// <param name="solution">The function that creates or runs the student's code.</param>
    public static async Task<HuntReport> HuntAsync(
        Delegate solution, SimulateOptions? options, int nodes, int quorum, Func<SimulatedWorld, Task> test,
        string network = "")
    {
        ForbiddenTypes.RequireNoneIn(solution);
        if (Environment.GetEnvironmentVariable("DYNAMOKV_CASE") is { Length: > 0 } reportedCase)
        {
            await Simulate.ReplayAsync(reportedCase, test);
        }

        var scenario = $$"""
            cluster:
              profile: plain
              slow_nodes_queue: true
              nodes: { count: {{nodes}} }
              ring: { tokens: 8 }
              quorum: { n: {{Replicas}}, r: {{quorum}}, w: {{quorum}} }
            {{network}}
            """;
        return await Simulate.HuntAsync((options ?? new SimulateOptions()) with { Scenario = scenario }, test);
    }

    /// <summary>Lets the work run during the faults, ends them, and lets the replicas converge.</summary>
    public static async Task FinishAndSettleAsync(this SimulatedWorld world, Task work)
    {
        if (!await world.FinishesWithinAsync(work, FaultPeriod))
        {
            await world.SettleAsync();
            await world.FinishAsync(work, "after all faults ended");
        }

        await world.SettleAsync();
    }

    public static async Task FinishAsync(this SimulatedWorld world, Task work, string situation) => Require.That(
        await world.FinishesWithinAsync(work, Patience),
        $"The calls did not return within {Patience.TotalSeconds} s {situation}.");

    public static async Task<bool> FinishesWithinAsync(this SimulatedWorld world, Task work, TimeSpan limit)
    {
        try
        {
            await work.WaitAsync(limit, world.Time);
            return true;
        }
        catch (TimeoutException) when (!work.IsFaulted)
        {
            return false;
        }
    }

    /// <summary>
    /// Requires that a new device finds the expected value in a copy of the key, and nothing in an unused key. A
    /// solution can do both only if its state is in the store, and not in shared memory.
    /// </summary>
    /// <param name="read">Creates a solution for a device and a key, and describes the value that it reads.</param>
    public static async Task RequireStoredAsync(
        this SimulatedWorld world, string key, string expected, string empty, Func<Device, string, Task<string>> read)
    {
        var device = Device.Create(world, "checker");
        await world.FinishAsync(CompareAsync(), "in a healthy cluster");

        async Task CompareAsync()
        {
            var stored = await device.ReadAsync(key, new GetOptions { ReadQuorum = Replicas });
            var copy = (await device.ReadAsync($"{key}-copy")).Context;
            foreach (var sibling in stored.Siblings)
            {
                await device.RepeatUntilAppliedAsync(() =>
                    device.Client.PutAsync(copy, sibling.Value, new WriteOptions { WriteQuorum = Replicas }));
            }

            Require.Equal(expected, await read(device, copy.Key), $"The {key} that a new device reads from the store");
            Require.Equal(empty, await read(device, $"{key}-unused"), $"A {key} that was never written");
        }
    }

    public static Task RequireStoredCartAsync(
        this SimulatedWorld world, string key, IEnumerable<string> expected, Func<Device, string, ICart> create) =>
        world.RequireStoredAsync(
            key, Format(expected), Format([]), async (device, at) => Format(await create(device, at).GetItemsAsync()));

    private static string Format(IEnumerable<string> items) =>
        $"[{string.Join(", ", items.Order(StringComparer.Ordinal))}]";
}
