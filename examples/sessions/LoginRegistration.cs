using Microsoft.AspNetCore.Authentication.Cookies;
using Microsoft.AspNetCore.Session;
using Microsoft.Extensions.DependencyInjection;

namespace SessionService;

/// <summary>Registers cookie authentication that keeps its tickets and sessions in the DynamoKv cache.</summary>
internal static class LoginRegistration
{
    public static void AddLogins(this IServiceCollection services, Action<CookieAuthenticationOptions> configure)
    {
        services.AddAuthentication("Cookies").AddCookie(configure);
        services.AddTransient<CookieAuthenticationHandler, LoginHandler>(); // Overrides the handler of AddCookie.
        services.AddSingleton<TicketStore>().AddOptions<CookieAuthenticationOptions>("Cookies")
            .Configure<TicketStore>((options, store) => options.SessionStore = store);
        services.AddHttpContextAccessor().AddSingleton<LoginSessionStore>()
            .AddSingleton<ISessionStore>(provider => provider.GetRequiredService<LoginSessionStore>());
    }
}
