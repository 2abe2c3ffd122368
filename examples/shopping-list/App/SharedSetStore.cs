using DynamoKv.Client;
using DynamoKv.Client.Mergeable;

namespace Shopping;

/// <summary>Stores the list as a mergeable set, so that a merge never brings back a removed item.</summary>
public sealed class SharedSetStore(IDynamoKvClient client, string list = "home") : IListStore
{
    private readonly SharedSet _items = new(client, $"lists/{list}");

    public Task<IReadOnlySet<string>> GetAsync() => _items.GetAsync();

    public Task<WriteResponse> AddAsync(string item) => _items.AddAsync(item);

    public Task<WriteResponse> RemoveAsync(string item) => _items.RemoveAsync(item);

    public Task<WriteResponse> FlushAsync() => _items.FlushAsync();
}
