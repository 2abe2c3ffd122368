using DynamoKv.Client;
using DynamoKv.Exercises.Checks;

namespace DynamoKv.Exercises;

/// <summary>Exercise 5: retries without a retry storm.</summary>
/// <remarks>
/// UploadAsync must store the text in the key, and return only when it is stored. The client's own retries are turned
/// off. When several devices start an upload just as the whole cluster goes down:
/// - If the outage lasts 100 ms, each upload must finish within 900 ms after it ends.
/// - If the outage lasts up to 30 s, each upload must finish within 12 s after it ends.
/// - Each device may send at most 28 requests during the outage.
/// - The devices must not retry in lockstep, which means always within 50 ms of each other.
/// </remarks>
internal sealed class Uploader(Device device) : IUploader
{
    // This helper waits half a second between attempts, which should be gentle enough.
    public Task UploadAsync(string key, string text) =>
        device.RepeatUntilAppliedAsync(() => device.Client.PutAsync(KeyContext.Blind(key), text));
}
