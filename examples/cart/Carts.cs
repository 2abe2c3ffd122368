using DynamoKv.Client;
using DynamoKv.Client.Mergeable;

namespace CartService;

/// <summary>Shopping carts that expire 30 days after their last change.</summary>
public sealed class Carts(IDynamoKvClient client)
{
    public Task<IReadOnlySet<string>> GetAsync(string user, CancellationToken aborted) =>
        Open(user).GetAsync(aborted);

    public Task<WriteResponse> AddAsync(string user, string item, CancellationToken aborted) =>
        Open(user).AddAsync(item, aborted);

    public Task<WriteResponse> RemoveAsync(string user, string item, CancellationToken aborted) =>
        Open(user).RemoveAsync(item, aborted);

    public Task<WriteResponse> ClearAsync(string user, CancellationToken aborted) =>
        Open(user).ClearAsync(aborted);

    private SharedSet Open(string user) => new(client, $"cart/{user}") { TimeToLive = TimeSpan.FromDays(30) };
}
