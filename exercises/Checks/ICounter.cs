namespace DynamoKv.Exercises.Checks;

/// <summary>One device's view of a shared counter.</summary>
internal interface ICounter
{
    Task IncrementAsync();

    Task<int> GetValueAsync();
}
