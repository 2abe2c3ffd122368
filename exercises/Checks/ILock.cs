namespace DynamoKv.Exercises.Checks;

/// <summary>One device's handle to a shared lock.</summary>
internal interface ILock
{
    /// <summary>Returns true if this device now holds the lock.</summary>
    Task<bool> TryAcquireAsync();

    /// <summary>Gives up the lock. Does nothing if this device does not hold it.</summary>
    Task ReleaseAsync();
}
