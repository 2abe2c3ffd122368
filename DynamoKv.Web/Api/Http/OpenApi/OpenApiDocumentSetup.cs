using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using System.Text.RegularExpressions;
using DynamoKv.Web.Api.Data;
using DynamoKv.Web.Api.Http.Bodies;
using DynamoKv.Web.Api.ImportExport;
using DynamoKv.Web.Api.Listings;
using DynamoKv.Web.Api.Runs;
using DynamoKv.Web.Sessions.Hosting;
using Microsoft.AspNetCore.OpenApi;
using Microsoft.OpenApi;

namespace DynamoKv.Web.Api.Http.OpenApi;

/// <summary>Configures the OpenAPI document to include manually parsed parameters and request bodies.</summary>
internal static partial class OpenApiDocumentSetup
{
    private static string DescribeDocument(int maxConnections, int maxWebSocketReaders) =>
        "A Dynamo-style key-value cluster. On a real node, routes under /api/v1 apply to the node's cluster. In the "
        + "simulator, they apply to the shared run 'main'. To address another run, use the same routes under "
        + "/api/v1/runs/{run}, whose operation IDs end in InRun. Timestamps are in Unix seconds, except that times "
        + "within a simulated run (of siblings, events and nodes) are in simulated seconds since the run started. "
        + "Errors are returned as RFC 9457 problem "
        + "details, with a message in the \"error\" field. Limits: 1 MiB per value, 1,024 bytes per key, 4 MiB per "
        + "request body, 16 levels of JSON nesting, 14,000 bytes per request line, 16 KiB of headers, "
        + string.Create(CultureInfo.InvariantCulture, $"{maxConnections:N0} connections and {maxWebSocketReaders:N0} ")
        + "WebSocket clients. The WebSocket at /ws streams the state and operations of the run 'main'. In "
        + "that run, time passes between requests, by default at most 60 s at a time. If the run has skipped any "
        + $"time, responses report the total in the {RunClock.SkippedHeader} header.";

    public static void Configure(OpenApiOptions options, int maxConnections, int maxWebSocketReaders)
    {
        // Clients are generated from this document, and their generators may not read the default version, 3.2.
        options.OpenApiVersion = OpenApiSpecVersion.OpenApi3_1;
        options.AddDocumentTransformer((document, _, _) =>
        {
            document.Info.Title = "DynamoKv";
            document.Info.Version = BuildInfo.Current.Version;
            document.Info.Description =
                $"{DescribeDocument(maxConnections, maxWebSocketReaders)}\n\n{ApiDescriptions.General}";
            document.Servers = [new OpenApiServer { Url = GetBasePath(document) }];
            return Task.CompletedTask;
        });
        options.AddOperationTransformer((operation, context, cancellation) =>
        {
            DescribeRequest(operation, context);
            return DescribeResponsesAsync(operation, context, cancellation);
        });
        options.AddSchemaTransformer((schema, context, _) =>
        {
            AdjustSchema(schema, context.JsonTypeInfo);
            return Task.CompletedTask;
        });
    }

    // The framework lists the request's absolute base URL. Only its path is kept, because a proxy may have replaced the
    // scheme and the host.
    private static string GetBasePath(OpenApiDocument document) =>
        document.Servers is [var server, ..] && Uri.TryCreate(server.Url, UriKind.Absolute, out var url)
            && url.AbsolutePath.TrimEnd('/') is { Length: > 0 } basePath
            ? basePath
            : "/";

    private static void DescribeRequest(OpenApiOperation operation, OpenApiOperationTransformerContext context)
    {
        operation.Parameters ??= [];
        foreach (Match part in RouteParameterRegex().Matches(context.Description.RelativePath ?? ""))
        {
            var name = part.Groups[1].Value;
            if (operation.Parameters.All(parameter => parameter.Name != name))
            {
                operation.Parameters.Add(new OpenApiParameter
                {
                    Name = name,
                    In = ParameterLocation.Path,
                    Required = true,
                    Description = DescribeRouteParameter(name),
                    Schema = ApiSchemas.Create(name == "number" ? ApiValueKind.Number : ApiValueKind.Text),
                });
            }
        }

        foreach (var accepted in context.Description.ActionDescriptor.EndpointMetadata.OfType<AllowedQueryParameters>().SelectMany(query => query.Parameters))
        {
            operation.Parameters.Add(CreateQueryParameter(accepted));
        }

        var method = context.Description.HttpMethod;
        var metadata = context.Description.ActionDescriptor.EndpointMetadata;
        if (metadata.OfType<SupportsPreconditions>().Any())
        {
            var isWrite = method is "PUT" or "DELETE";
            AddPreconditionHeaders(operation, isWrite);
            if (isWrite)
            {
                AddWriteHeaders(operation, isPut: method == "PUT");
            }
        }

        if (metadata.OfType<ShortPagesHeader>().Any())
        {
            operation.Parameters.Add(CreateHeaderParameter(ShortPagesHeader.Name, ShortPagesHeader.Description));
            operation.Parameters.Add(CreateHeaderParameter(LargePagesHeader.Name, LargePagesHeader.Description));
        }

        if (metadata.OfType<ImportPartHeader>().Any())
        {
            operation.Parameters.Add(CreateHeaderParameter(ImportPartHeader.Name, ImportPartHeader.Description));
        }

        if (metadata.OfType<BackupConfirmationHeader>().Any())
        {
            operation.Parameters.Add(
                CreateHeaderParameter(BackupConfirmationHeader.Name, BackupConfirmationHeader.Description));
        }

        if (metadata.OfType<RequestBodyMetadata>().FirstOrDefault() is { } body)
        {
            var id = metadata.OfType<ApiOperationName>().Single().Id;
            operation.RequestBody = CreateRequestBody(body, id, context.Document!);
        }
    }

    // Properties that are omitted when null are not required. Log entries allow extra, event-specific fields.
    private static void AdjustSchema(OpenApiSchema schema, JsonTypeInfo type)
    {
        foreach (var property in type.Properties)
        {
            var ignored = property.AttributeProvider?.GetCustomAttributes(typeof(JsonIgnoreAttribute), inherit: true).OfType<JsonIgnoreAttribute>();
            if (ignored?.Any(one => one.Condition == JsonIgnoreCondition.WhenWritingNull) == true)
            {
                schema.Required?.Remove(property.Name);
            }
        }

        if (type.Type == typeof(LogLineAnswer))
        {
            schema.AdditionalProperties = new OpenApiSchema();
        }
    }

    // Errors that any route can return, such as authentication, size and rate limit errors, also use the problem
    // details schema.
    private static async Task DescribeResponsesAsync(OpenApiOperation operation, OpenApiOperationTransformerContext context, CancellationToken cancellation)
    {
        var (responses, metadata) = (operation.Responses!, context.Description.ActionDescriptor.EndpointMetadata);
        foreach (var read in metadata.OfType<SupportsPreconditions>().Any()
                && context.Description.HttpMethod is "GET" or "HEAD"
            ? responses.Where(response => response.Key is "200" or "300" or "304")
            : [])
        {
            AddVersionHeaders((OpenApiResponse)read.Value);
        }

        if (metadata.OfType<SupportsPreconditions>().Any() && context.Description.HttpMethod == "PUT")
        {
            ((OpenApiResponse)responses["200"]).Headers = new Dictionary<string, IOpenApiHeader>
            {
                ["ETag"] = new OpenApiHeader
                {
                    Description = "The ETag of the new version, for use with If-Match. Omitted if the key has siblings.",
                    Schema = CreateStringSchema(),
                },
            };
        }

        if (metadata.OfType<SupportsPreconditions>().Any() && context.Description.HttpMethod is "GET" or "HEAD")
        {
            ((OpenApiResponse)responses["404"]).Headers =
                new Dictionary<string, IOpenApiHeader> { [DataEndpoints.ContextHeader] = CreateContextHeader() };
        }

        if (metadata.OfType<SupportsPreconditions>().Any())
        {
            OpenApiShortResponses.Describe(operation, context.Description.HttpMethod);
        }

        if (responses.TryGetValue("400", out var problem))
        {
            responses["default"] = CreateDefaultResponse(problem, responses.GetValueOrDefault("300"));
        }

        foreach (var type in metadata.OfType<AlternativeContentTypes>().SelectMany(others => others.ContentTypes))
        {
            responses["200"].Content![type] = new OpenApiMediaType { Schema = ApiSchemas.CreateFile(type) };
        }

        foreach (var schemaType in metadata.OfType<AlternativeResponseSchemas>().SelectMany(others => others.SchemaTypes))
        {
            var described = (OpenApiMediaType)responses["200"].Content!.Values.First();
            described.Schema = new OpenApiSchema { AnyOf = [described.Schema!, await context.GetOrCreateSchemaAsync(schemaType, cancellationToken: cancellation)] };
        }

        if (context.Description.HttpMethod == "HEAD")
        {
            foreach (var response in responses.Values.Cast<OpenApiResponse>())
            {
                response.Content = null;
            }
        }
    }

    // Clients such as openapi-fetch report status 300 as an error, but take the error's type only from the 4xx, 5xx
    // and default responses. Without the siblings here, an application could not read them without a cast.
    private static OpenApiResponse CreateDefaultResponse(IOpenApiResponse problem, IOpenApiResponse? siblings) =>
        siblings is null
            ? new OpenApiResponse { Description = "Any other error.", Content = problem.Content }
            : new OpenApiResponse
            {
                Description = "Any other error. The application/json body is the 300 response, repeated here for "
                    + "clients that treat every status other than 2xx as an error.",
                Content = problem.Content!.Concat(siblings.Content!).ToDictionary(),
            };

    private static void AddVersionHeaders(OpenApiResponse response) => response.Headers = new Dictionary<string, IOpenApiHeader>
    {
        ["ETag"] = new OpenApiHeader
        {
            Description =
                "Identifies the stored version, for use with If-Match and If-None-Match.",
            Schema = CreateStringSchema()
        },
        ["Last-Modified"] = new OpenApiHeader
        {
            Description =
                "The time at which the newest version was written.",
            Schema = CreateStringSchema()
        },
        [DataEndpoints.ContextHeader] = CreateContextHeader(),
    };

    private static OpenApiHeader CreateContextHeader() => new()
    {
        Description =
            "The causal context of this read. Send it with your next write to supersede the versions that you read.",
        Schema = CreateStringSchema(),
    };

    private static void AddPreconditionHeaders(OpenApiOperation operation, bool isWrite)
    {
        operation.Parameters!.Add(CreateHeaderParameter("If-Match",
            "One or more ETags from earlier reads. The request fails with 412 unless one of them matches the stored "
            + "version. Use * to require only that the key exists."));
        operation.Parameters.Add(CreateHeaderParameter("If-None-Match", isWrite
            ? "Use * to write only if the key does not exist, or list ETags to write only if none of them matches the "
                + "stored version. Otherwise, the request fails with 412."
            : "One or more ETags from earlier reads. The response is 304 if one of them matches the stored version."));
        operation.Parameters.Add(isWrite
            ? CreateHeaderParameter("If-Unmodified-Since",
                "The Last-Modified time from an earlier read. The request fails with 412 if the key has been written "
                + "since then. Times have a resolution of one second, so the request must also have that read's "
                + "context, and supersedes only that context. Otherwise, it fails with 400. Prefer If-Match.")
            : CreateHeaderParameter("If-Modified-Since",
                "The Last-Modified time from an earlier read. The response is 304 if the key has not been written since then."));
    }

    private static void AddWriteHeaders(OpenApiOperation operation, bool isPut)
    {
        operation.Parameters!.Add(CreateHeaderParameter(DataEndpoints.ContextHeader,
            $"The context from an earlier read. The {(isPut ? "write" : "delete")} supersedes the versions returned "
            + "by that read."));
        if (isPut)
        {
            operation.Parameters.Add(CreateHeaderParameter("Content-Encoding",
                $"The compression format of the request body ({ContentCoding.SupportedEncodings}). The server "
                + "decompresses the body before storing the value."));
        }
    }

    // The schema is a named component, so that a route and its per-run copy share one type in generated clients.
    private static OpenApiRequestBody CreateRequestBody(RequestBodyMetadata body, string id, OpenApiDocument document)
    {
        var name = $"{char.ToUpperInvariant(id[0])}{id[1..]}Request";
        document.AddComponent<IOpenApiSchema>(name, body.CreateSchema());
        var content = new Dictionary<string, IOpenApiMediaType>
        {
            [body.ContentType] = new OpenApiMediaType { Schema = new OpenApiSchemaReference(name, document) },
        };
        if (body.AlternativeContentType is { } type)
        {
            content[type] = new OpenApiMediaType { Schema = ApiSchemas.CreateFile(type) };
        }

        return new OpenApiRequestBody { Required = body.IsRequired, Content = content };
    }

    private static OpenApiParameter CreateQueryParameter(QueryParameter accepted) => new()
    {
        Name = accepted.Name,
        In = ParameterLocation.Query,
        Description = accepted.Description,
        Schema = ApiSchemas.Create(accepted.Kind),
    };

    private static OpenApiParameter CreateHeaderParameter(string name, string description) =>
        new() { Name = name, In = ParameterLocation.Header, Description = description, Schema = CreateStringSchema() };

    private static OpenApiSchema CreateStringSchema() => ApiSchemas.Create(ApiValueKind.Text);

    private static string DescribeRouteParameter(string name) => name switch
    {
        "key" =>
            "The key: 1 to 1,024 bytes of UTF-8, percent-encoded once. A key that contains U+0000 can be accessed "
            + "only through POST /data:batch.",
        "format" => "The export format: log, scenario, shiviz or html.",
        "number" => "The experiment ID returned by POST /api/v1/experiments.",
        "id" => "The fault ID.",
        "kind" => "The export format: csv or json. A sweep also supports the formats 'runs', 'means' and 'verdicts'.",
        "target_node" => "The node to compare with.",
        _ => "The run name: 'main', or a name returned by POST /api/v1/runs.",
    };

    [GeneratedRegex(@"\{(\w+)\}")]
    private static partial Regex RouteParameterRegex();
}
