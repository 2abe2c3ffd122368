using DynamoKv.Client;

namespace Shopping;

/// <summary>Stores the items of one list.</summary>
public interface IListStore
{
    Task<IReadOnlySet<string>> GetAsync();

    Task<WriteResponse> AddAsync(string item);

    Task<WriteResponse> RemoveAsync(string item);

    /// <summary>Repeats the changes whose outcome is unknown.</summary>
    Task<WriteResponse> FlushAsync();
}
