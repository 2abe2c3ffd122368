using DynamoKv.Client;
using DynamoKv.Exercises.Checks;

namespace DynamoKv.Benchmarks.Exercises.Solutions;

/// <summary>Solves exercise 5 with exponential backoff, a cap and jitter.</summary>
internal sealed class ReferenceUploader(Device device) : IUploader
{
    private const double FirstLimitSeconds = 0.1;
    private const double MaxLimitSeconds = 8;

    public async Task UploadAsync(string key, string text)
    {
        for (var limit = FirstLimitSeconds; !await TryPutAsync(key, text); limit = Math.Min(2 * limit, MaxLimitSeconds))
        {
            // Waiting for at least half of the limit bounds the number of requests.
            await device.DelayAsync(TimeSpan.FromSeconds(limit * (1 + device.Random.NextDouble()) / 2));
        }
    }

    private async Task<bool> TryPutAsync(string key, string text)
    {
        try
        {
            return (await device.Client.PutAsync(KeyContext.Blind(key), text)).Outcome == WriteOutcome.Applied;
        }
        catch (DynamoKvException)
        {
            return false;
        }
    }
}
