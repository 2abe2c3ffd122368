using DynamoKv.Engine.Testing;

namespace DynamoKv.Exercises.Checks;

/// <summary>Checks exercise 3. Two devices increment the counter at the same time.</summary>
internal static class VisitCounterCheck
{
    private const string Key = "counter";

    public static Task<HuntReport> HuntAsync(Func<Device, string, ICounter> create, SimulateOptions? options = null) =>
        CheckSteps.HuntAsync(create, options, nodes: 3, quorum: 1, async world =>
        {
            var total = 0;
            await world.FinishAndSettleAsync(Task.WhenAll(VisitAsync("ann"), VisitAsync("bob")));
            await world.RequireStoredAsync(
                Key, $"{total}", "0", async (device, key) => $"{await create(device, key).GetValueAsync()}");

            async Task VisitAsync(string name)
            {
                var counter = create(Device.Create(world, name), Key);
                for (var visits = world.Random.Next(1, 4); visits > 0; visits--)
                {
                    await counter.IncrementAsync();
                    world.Note($"{name} has incremented the counter.");
                    total++;
                    await world.DelayAsync(TimeSpan.FromMilliseconds(20));
                }
            }
        });
}
