using DynamoKv.Client;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Authentication.Cookies;
using Microsoft.Extensions.Caching.Distributed;

namespace SessionService;

/// <summary>Stores logins in DynamoKv. Use one instance as both the cookie's SessionStore and its Events.</summary>
public sealed class TicketStore(DynamoKvCache cache) : CookieAuthenticationEvents, ITicketStore
{
    // A request makes at most two calls, so it fails within 15 seconds if no node responds.
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(7);
    private static readonly object MissingKeyItem = new(), LoginItem = new();

    public async Task<string> StoreAsync(AuthenticationTicket ticket)
    {
        using var timeout = new CancellationTokenSource(Timeout);
        var key = $"ticket/{Guid.NewGuid()}";
        await cache.SetAsync(key, TicketSerializer.Default.Serialize(ticket), GetLifetime(ticket), timeout.Token);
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

    public async Task RenewAsync(
        string key, AuthenticationTicket ticket, HttpContext httpContext, CancellationToken cancellationToken)
    {
        try
        {
            await RenewAsync(key, ticket);
        }
        catch (Exception error)
            when (error is DynamoKvException or OperationCanceledException && !httpContext.Items.ContainsKey(LoginItem))
        {
            // The response is correct without a renewal, unless it confirms a login. The next request tries again.
        }
    }

    public async Task<AuthenticationTicket?> RetrieveAsync(string key)
    {
        using var timeout = new CancellationTokenSource(Timeout);
        return await cache.GetAsync(key, timeout.Token) is { } bytes ? TicketSerializer.Default.Deserialize(bytes) : null;
    }

    public async Task<AuthenticationTicket?> RetrieveAsync(
        string key, HttpContext httpContext, CancellationToken cancellationToken)
    {
        var ticket = await RetrieveAsync(key);
        httpContext.Items[MissingKeyItem] = ticket is null ? key : null;
        return ticket;
    }

    public async Task RemoveAsync(string key)
    {
        using var timeout = new CancellationTokenSource(Timeout);
        await cache.RemoveAsync(key, timeout.Token);
    }

    public override Task SigningIn(CookieSigningInContext context)
    {
        context.HttpContext.Items[LoginItem] = true;
        return Task.CompletedTask;
    }

    // ASP.NET Core removes only a ticket that it has found, but a failed logout may have reached only some replicas.
    public override Task SigningOut(CookieSigningOutContext context) =>
        context.HttpContext.Items[MissingKeyItem] is string key ? RemoveAsync(key) : Task.CompletedTask;

    private static DistributedCacheEntryOptions GetLifetime(AuthenticationTicket ticket) =>
        new() { AbsoluteExpiration = ticket.Properties.ExpiresUtc };
}
