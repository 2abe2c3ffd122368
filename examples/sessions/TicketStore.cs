using DynamoKv.Client;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Authentication.Cookies;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Caching.Distributed;

namespace SessionService;

/// <summary>Stores login tickets in DynamoKv, and records which one a request uses.</summary>
internal sealed class TicketStore(DynamoKvCache cache) : ITicketStore
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(7);
    private static readonly object KeyItem = new();

    /// <summary>Returns the key that the request last looked up or created, unless it has since removed one.</summary>
    public static string? GetKey(HttpContext http) => http.Items[KeyItem] as string;

    public async Task<string> StoreAsync(AuthenticationTicket ticket)
    {
        using var timeout = new CancellationTokenSource(Timeout);
        var key = $"ticket/{Guid.NewGuid()}";
        await cache.SetAsync(key, TicketSerializer.Default.Serialize(ticket), GetLifetime(ticket), timeout.Token);
        return key;
    }

    public async Task<string> StoreAsync(
        AuthenticationTicket ticket, HttpContext httpContext, CancellationToken cancellationToken)
    {
        var key = await StoreAsync(ticket);
        httpContext.Items[KeyItem] = key;
        return key;
    }

    // SetAsync would recreate a ticket that a logout has removed since this request started.
    public async Task RenewAsync(string key, AuthenticationTicket ticket)
    {
        using var timeout = new CancellationTokenSource(Timeout);
        var bytes = TicketSerializer.Default.Serialize(ticket);
        if (!await cache.SetIfExistsAsync(key, bytes, GetLifetime(ticket), timeout.Token))
        {
            throw new OperationCanceledException("The user has logged out.");
        }
    }

    public async Task<AuthenticationTicket?> RetrieveAsync(string key)
    {
        using var timeout = new CancellationTokenSource(Timeout);
        var bytes = await cache.GetAsync(key, timeout.Token);
        return bytes is null ? null : TicketSerializer.Default.Deserialize(bytes);
    }

    public Task<AuthenticationTicket?> RetrieveAsync(
        string key, HttpContext httpContext, CancellationToken cancellationToken)
    {
        httpContext.Items[KeyItem] = key;
        return RetrieveAsync(key);
    }

    public async Task RemoveAsync(string key)
    {
        using var timeout = new CancellationTokenSource(Timeout);
        await cache.RemoveAsync(key, timeout.Token);
    }

    public Task RemoveAsync(string key, HttpContext httpContext, CancellationToken cancellationToken)
    {
        httpContext.Items.Remove(KeyItem);
        return RemoveAsync(key);
    }

    private static DistributedCacheEntryOptions GetLifetime(AuthenticationTicket ticket) =>
        new() { AbsoluteExpiration = ticket.Properties.ExpiresUtc };
}
