namespace DynamoKv.Exercises.Checks;

/// <summary>One device's view of a shared shopping cart.</summary>
internal interface ICart
{
    Task AddAsync(string item);

    Task<IEnumerable<string>> GetItemsAsync();
}
