using Microsoft.AspNetCore.Mvc.ApiExplorer;
using Microsoft.AspNetCore.OpenApi;
using Microsoft.OpenApi;

namespace DynamoKv.Web.Api.Http.OpenApi;

/// <summary>
/// Adds operation IDs and tags to the OpenAPI document. The ID of a HEAD operation gets the suffix Headers, and the ID
/// of a per-run copy then gets the suffix InRun. A route without a name fails the document, and so every API test.
/// </summary>
internal static class OpenApiOperationNames
{
    public static void Configure(OpenApiOptions options)
    {
        options.AddOperationTransformer((operation, context, _) =>
        {
            SetName(operation, context.Description, context.Document);
            return Task.CompletedTask;
        });
        options.AddDocumentTransformer((document, _, _) =>
        {
            // A real node without fault injection has no operation with the Faults tag.
            var used = document.Paths.Values.SelectMany(path => path.Operations!.Values)
                .SelectMany(operation => operation.Tags!).Select(tag => tag.Reference.Id).ToHashSet();
            document.Tags = ApiTag.All.Where(tag => used.Contains(tag.Name))
                .Select(tag => new OpenApiTag { Name = tag.Name, Description = tag.Description }).ToHashSet();
            return Task.CompletedTask;
        });
    }

    private static void SetName(OpenApiOperation operation, ApiDescription route, OpenApiDocument? document)
    {
        var metadata = route.ActionDescriptor.EndpointMetadata;
        var name = metadata.OfType<ApiOperationName>().SingleOrDefault() ?? throw new InvalidOperationException(
            $"The route {route.HttpMethod} /{route.RelativePath} has no operation ID. Call Describe on the route, or "
            + "call ExcludeFromDescription if it is not part of the API.");
        var methodSuffix = route.HttpMethod == "HEAD" ? "Headers" : "";
        var runSuffix = metadata.OfType<PerRunCopy>().Any() ? "InRun" : "";
        operation.OperationId = name.Id + methodSuffix + runSuffix;
        operation.Tags = new HashSet<OpenApiTagReference> { new(name.Tag.Name, document) };
    }
}
