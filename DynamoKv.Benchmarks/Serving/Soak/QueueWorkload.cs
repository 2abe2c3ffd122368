namespace DynamoKv.Benchmarks.Serving.Soak;

/// <summary>Appends items to a queue, reads and deletes the oldest, and checks that deleted items stay gone.</summary>
internal sealed class QueueWorkload(SoakClient client) : SoakWorkload(client, stepsPerSecond: 8)
{
    private const int Depth = 100;

    private static readonly int[] ValueLengths = [100, 1_000, 4_096, 20_000, 100_000];

    private int _produced;
    private int _consumed;

    protected override async Task StepAsync()
    {
        if (_produced - _consumed < Depth)
        {
            await Client.PutAsync(Client.GetKey(_produced++), ValueLengths);
        }

        if (_produced - _consumed == Depth && await TryConsumeAsync(Client.GetKey(_consumed)))
        {
            await Client.ReadAsync(Client.GetKey(Client.Random.NextInt32(++_consumed)));
        }
    }

    private async Task<bool> TryConsumeAsync(string key)
    {
        var item = await Client.ReadAsync(key);
        return item.IsRead && (item.Status == 404 || (await Client.DeleteAsync(key, item.Context)).Status == 200);
    }
}
