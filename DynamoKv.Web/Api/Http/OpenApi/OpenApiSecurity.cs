using DynamoKv.Web.Api.Http.Authorization;
using DynamoKv.Web.Sessions.Access;
using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.OpenApi;
using Microsoft.OpenApi;

namespace DynamoKv.Web.Api.Http.OpenApi;

/// <summary>Adds the bearer token scheme and each endpoint's required scopes to the OpenAPI document.</summary>
internal static class OpenApiSecurity
{
    private const string SchemeName = "token";

    private const string SchemeDescription =
        "An access token configured in DynamoKv:Security:Tokens and sent as 'Authorization: Bearer ...'. Each token "
        + "has one or more of the scopes read, write, admin, chaos and metrics. No scope implies another. If no "
        + "tokens are configured, the server does not require authentication.";

    public static void Configure(OpenApiOptions options)
    {
        options.AddOperationTransformer((operation, context, _) =>
        {
            var metadata = context.Description.ActionDescriptor.EndpointMetadata;
            if (metadata.OfType<IAllowAnonymous>().Any())
            {
                operation.Security = []; // In OpenAPI, an empty list states that the route needs no token.
            }
            else if (RequiredScope.GetDeclaredScopes(metadata) is { } anyOf)
            {
                AddSecurityRequirements(operation, anyOf, context.Document);
            }

            return Task.CompletedTask;
        });
        options.AddDocumentTransformer((document, _, _) =>
        {
            document.AddComponent<IOpenApiSecurityScheme>(SchemeName, new OpenApiSecurityScheme { Type = SecuritySchemeType.Http, Scheme = "bearer", Description = SchemeDescription });
            return Task.CompletedTask;
        });
    }

    /// <summary>Adds one security requirement per scope, because any one of the scopes is sufficient.</summary>
    private static void AddSecurityRequirements(OpenApiOperation operation, AccessScope anyOf, OpenApiDocument? document)
    {
        var scopes = anyOf.ToScopeString().Split(' ');
        var scheme = new OpenApiSecuritySchemeReference(SchemeName, document);
        operation.Security = [.. scopes.Select(scope => new OpenApiSecurityRequirement { [scheme] = [scope] })];
        operation.Description = $"{operation.Description} Required scope: {string.Join(" or ", scopes)}.".TrimStart();
    }
}
