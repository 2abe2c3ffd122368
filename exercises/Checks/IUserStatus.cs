namespace DynamoKv.Exercises.Checks;

/// <summary>One device's view of a user's status message.</summary>
internal interface IUserStatus
{
    Task SetAsync(string status);

    /// <summary>Returns the status, or null if none was ever set.</summary>
    Task<string?> GetAsync();
}
