using DynamoKv.Engine.Testing;

namespace DynamoKv.Exercises.Checks;

/// <summary>Checks exercise 4 during faults, across two devices, and with a single replica.</summary>
internal static class UserStatusCheck
{
    private const string Key = "status";

    public static Task<HuntReport> HuntAsync(
        Func<Device, string, IUserStatus> create, SimulateOptions? options = null) =>
        CheckSteps.HuntAsync(create, options, nodes: CheckSteps.Replicas, quorum: 1, async world =>
        {
            var phone = create(Device.Create(world, "phone"), Key);
            var laptop = create(Device.Create(world, "laptop"), Key);

            // A random order keeps a solution from telling the newer status by its text.
            string[] texts = ["away", "busy", "free", "home", "out"];
            world.Random.Shuffle(texts);

            await world.FinishAndSettleAsync(SetAndGetAsync(phone, "phone", texts[..3]));
            await world.FinishAndSettleAsync(ContinueOnLaptopAsync());
            await world.FinishAsync(
                ExpectAsync(phone, texts[3], "The status on the phone after the laptop changed it"),
                "in a healthy cluster");
            await world.RequireStoredAsync(
                Key, Format(texts[3]), Format(null), async (device, at) => Format(await create(device, at).GetAsync()));

            foreach (var node in world.ReplicasOf(Key).Skip(1))
            {
                world.Faults.Crash(node);
            }

            await world.FinishAsync(SetAndGetAsync(phone, "phone", texts[4]), "while one replica was up");

            async Task ContinueOnLaptopAsync()
            {
                await ExpectAsync(laptop, texts[2], "The status on the laptop after the phone changed it");
                await SetAndGetAsync(laptop, "laptop", texts[3]);
            }

            async Task SetAndGetAsync(IUserStatus status, string name, params string[] values)
            {
                foreach (var value in values)
                {
                    await status.SetAsync(value);
                    world.Note($"The {name} has set the status to '{value}'.");
                    await ExpectAsync(status, value, $"The status that the {name} reads back");
                    await ExpectAsync(status, value, $"The status that the {name} reads back a second time");
                }
            }
        });

    private static async Task ExpectAsync(IUserStatus status, string expected, string subject) =>
        Require.Equal(Format(expected), Format(await status.GetAsync()), subject);

    private static string Format(string? status) => status is null ? "null" : $"'{status}'";
}
