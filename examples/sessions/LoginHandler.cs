using System.Security.Claims;
using System.Text.Encodings.Web;
using DynamoKv.Client;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Authentication.Cookies;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace SessionService;

/// <summary>Cookie authentication in which every login gets a new ticket key and a new session.</summary>
internal sealed class LoginHandler(
    IOptionsMonitor<CookieAuthenticationOptions> options, ILoggerFactory logs, UrlEncoder encoder,
    LoginSessionStore sessions) : CookieAuthenticationHandler(options, logs, encoder)
{
    // ASP.NET Core reuses the key of the current login, so that login has to end first.
    protected override async Task HandleSignInAsync(ClaimsPrincipal user, AuthenticationProperties? properties)
    {
        if (Options.CookieManager.GetRequestCookie(Context, Options.Cookie.Name!) is not null
            || TicketStore.GetKey(Context) is not null)
        {
            await HandleSignOutAsync(properties: null);
        }

        await base.HandleSignInAsync(user, properties);
        if (Options.SessionStore is TicketStore)
        {
            sessions.SwitchToNewLogin(Context);
        }
    }

    // ASP.NET Core removes only a ticket that it has found, but a failed logout may have reached only some replicas.
    protected override async Task HandleSignOutAsync(AuthenticationProperties? properties)
    {
        await base.HandleSignOutAsync(properties);
        if (Options.SessionStore is TicketStore store && TicketStore.GetKey(Context) is { } key)
        {
            await store.RemoveAsync(key, Context, Context.RequestAborted);
        }
    }

    protected override async Task FinishResponseAsync()
    {
        try
        {
            await base.FinishResponseAsync();
        }
        catch (Exception error) when (error is DynamoKvException or OperationCanceledException)
        {
            // The response is correct without a renewal. It sets no cookie, which could replace that of a newer login.
        }
    }
}
