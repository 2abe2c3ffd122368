using Microsoft.AspNetCore.Cors.Infrastructure;

namespace DynamoKv.Web.Hosting.Security;

/// <summary>Sets up cross-origin resource sharing (CORS). Without allowed origins, nothing is added.</summary>
internal static class CorsServices
{
    public static void AddApiCors(this IServiceCollection services, IReadOnlyList<string> origins)
    {
        if (origins.Count > 0)
        {
            services.AddCors().AddSingleton<ICorsPolicyProvider>(new ApiCorsPolicyProvider(origins));
        }
    }

    /// <summary>Call this before adding any middleware that serves or rejects API requests.</summary>
    public static void UseApiCors(this IApplicationBuilder app, IReadOnlyList<string> origins)
    {
        if (origins.Count > 0)
        {
            app.UseCors();
        }
    }
}
