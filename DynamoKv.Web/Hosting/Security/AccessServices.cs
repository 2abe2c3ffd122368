using System.Security.Claims;
using DynamoKv.Web.Api.Http.Authorization;
using DynamoKv.Web.Sessions.Access;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.Components.Server.Circuits;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace DynamoKv.Web.Hosting.Security;

/// <summary>Registers authentication and authorization, and adds them to the request pipeline.</summary>
internal static class AccessServices
{
    private const string TokenScheme = AccessPolicies.TokenScheme;
    private const string CookieScheme = "SignInCookie";
    private const string ByPathScheme = "ByPath";

    public static void AddAccessControl(this IServiceCollection services, AccessTokens tokens)
    {
        // Each policy names its own scheme instead of using a default, so a cookie never authenticates an API request.
        services.AddAuthentication()
            .AddScheme<AuthenticationSchemeOptions, AccessTokenHandler>(TokenScheme, null)
            .AddScheme<AuthenticationSchemeOptions, SignInCookieHandler>(CookieScheme, null)
            .AddPolicyScheme(ByPathScheme, null, scheme => scheme.ForwardDefaultSelector = context =>
                tokens.IsAuthenticationDisabled || ApiErrorMiddleware.IsApiOrRiakPath(context.Request.Path) ? TokenScheme : CookieScheme)
            .AddPolicyScheme(AccessPolicies.TokenOrCookieScheme, null, scheme =>
            {
                scheme.ForwardChallenge = TokenScheme;
                scheme.ForwardDefaultSelector = context =>
                    tokens.IsAuthenticationDisabled || AccessTokens.HasCredentials(context.Request) ? TokenScheme : CookieScheme;
            });

        // The fallback policy protects every endpoint that declares no policy, including Blazor pages and circuits.
        // Requests that match no endpoint are allowed, because they always return 404.
        services.AddAuthorizationBuilder().SetFallbackPolicy(new AuthorizationPolicyBuilder(ByPathScheme)
            .RequireAssertion(context => (context.Resource is HttpContext http && http.GetEndpoint() is null)
                || RequiredScope.GetGrantedScopes(context.User).HasFlag(AccessScope.Read))
            .Build());
        services.AddSingleton(tokens);
        services.AddSingleton<SignInSessions>();
        services.AddSecurityLogger();
        services.AddSingleton<IMissingScopeLog>(provider => provider.GetRequiredService<RateLimitedSecurityLogger>());
        services.AddSingleton<CircuitLimit>();
        services.AddSingleton<CircuitHandler>(provider => provider.GetRequiredService<CircuitLimit>());
        services.AddScoped<IVisitorAccessor, SignedInVisitor>();
    }

    /// <summary>Registers the security logger only once, so that all callers share one rate limit.</summary>
    public static void AddSecurityLogger(this IServiceCollection services) =>
        services.TryAddSingleton(provider => new RateLimitedSecurityLogger(
            provider.GetRequiredService<ILoggerFactory>(), RateLimitedSecurityLogger.CreateRateLimiter()));

    /// <summary>
    /// Adds the authentication and authorization middleware. Call this method after UseRouting and UseWebSockets. By
    /// default, the framework would add this middleware first, which would slow down <see cref="DataFastPath"/>.
    /// </summary>
    public static void UseAccessControl(this IApplicationBuilder app)
    {
        app.UseAuthentication();
        app.UseAuthorization();
        app.Use((context, next) => WatchForLostAccess(context) is { } lost
            ? AbortOnLossAsync(context, next, lost)
            : next(context));
        app.Use(app.ApplicationServices.GetRequiredService<CircuitLimit>().EnforceAsync);
    }

    /// <summary>
    /// Returns the signal that ends a long-running read, such as a WebSocket or an export. Requests that write are not
    /// aborted, because their outcome would be unknown. Batches and imports authorize each line instead.
    /// </summary>
    private static CancellationToken? WatchForLostAccess(HttpContext context)
    {
        if (context.GetEndpoint()?.Metadata is not { } metadata)
        {
            return null;
        }

        if (metadata.GetMetadata<AuthorizationPolicy>() == AccessPolicies.BrowserRead
            && context.User.FindFirstValue(ClaimTypes.Sid) is { } sessionId)
        {
            return context.RequestServices.GetRequiredService<SignInSessions>().FindById(sessionId)?.Ended
                ?? new CancellationToken(canceled: true);
        }

        var method = context.Request.Method;
        return (HttpMethods.IsGet(method) || HttpMethods.IsConnect(method))
            && context.Features.Get<IScopeGrant>() is TokenGrant grant
            && RequiredScope.GetDeclaredScopes(metadata) is { } anyOf
                ? grant.WatchForLoss(anyOf)
                : null;
    }

    private static async Task AbortOnLossAsync(HttpContext context, RequestDelegate next, CancellationToken lost)
    {
        await using var registration = lost.Register(context.Abort);
        await next(context);
    }
}
