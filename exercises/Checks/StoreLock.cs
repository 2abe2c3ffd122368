using DynamoKv.Client;

namespace DynamoKv.Exercises.Checks;

/// <summary>The lock of exercise 6. A device acquires it by creating a key, and later deletes the key.</summary>
internal sealed class StoreLock(Device device) : ILock
{
    public const string Key = "lock";

    private const int MaxAttempts = 6;

    private KeyContext? _held;

    public async Task<bool> TryAcquireAsync()
    {
        for (var attempt = 0; attempt < MaxAttempts; attempt++)
        {
            try
            {
                var onlyIfFree = new WriteOptions { IfAbsent = true };
                var response = await device.Client.PutAsync(KeyContext.Blind(Key), device.Name, onlyIfFree);
                if (response.Outcome != WriteOutcome.Unknown)
                {
                    _held = response.Context ?? _held;
                    return response.Outcome == WriteOutcome.Applied;
                }
            }
            catch (DynamoKvException)
            {
                // The write was not applied, and the next attempt may reach another node.
            }
        }

        return false;
    }

    public async Task ReleaseAsync()
    {
        if (_held is not { } held)
        {
            return;
        }

        _held = null;
        try
        {
            await device.Client.DeleteAsync(held);
        }
        catch (DynamoKvException)
        {
            // The lock stays taken, which blocks other devices but never admits two.
        }
    }
}
