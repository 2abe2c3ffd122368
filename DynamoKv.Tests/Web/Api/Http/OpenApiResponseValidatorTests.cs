// Tests that the OpenAPI response validator detects violations.

namespace DynamoKv.Tests.Api.Http;

public sealed class OpenApiResponseValidatorTests
{
    private const string DocumentJson = """
        {"paths": {
          "/api/v1/data/{key}": {"get": {"responses": {
            "200": {"content": {"application/json": {"schema": {"$ref": "#/components/schemas/Found"}}}},
            "default": {"content": {"application/problem+json": {"schema": {"$ref": "#/components/schemas/Problem"}}}}}}},
          "/api/v1/log": {"get": {"responses": {"200": {"content": {"application/x-ndjson": {"schema": {"$ref": "#/components/schemas/Found"}}}}}}}},
         "components": {"schemas": {
          "Found": {"type": "object", "required": ["value"], "properties": {"value": {"type": "string"}}},
          "Problem": {"type": "object", "required": ["error"], "properties": {"error": {"type": "string"}}}}}}
        """;

    private readonly OpenApiResponseValidator _validator = new(DocumentJson);

    [Theory]
    [InlineData("/api/v1/data/a/b?r=1", 200, "application/json", """{"value": "milk"}""")]
    [InlineData("/api/v1/data/a", 503, "application/problem+json", """{"error": "Ask later."}""")]
    [InlineData("/api/v1/log", 200, "application/x-ndjson", "{\"value\": \"a\"}\n{\"value\": \"b\"}\n")]
    [InlineData("/api/v1/data/a?r=1&raw=true", 200, "text/plain", "milk")]
    [InlineData("/pages", 200, "text/html", "<p>not of the document</p>")]
    public void Accepts_a_response_that_matches_the_document(string path, int status, string type, string body) => Assert.Null(FindViolation(path, status, type, body));

    [Theory]
    [InlineData("/api/v1/data/a", 201, "application/json", """{"value": "milk"}""", "knows only 200, default")]
    [InlineData("/api/v1/data/a", 200, "text/plain", "milk", "knows only application/json")]
    [InlineData("/api/v1/data/a", 200, "application/json", """{"value": 1}""", "/value")]
    [InlineData("/api/v1/data/a?raw=false", 200, "text/plain", "milk", "knows only application/json")]
    [InlineData("/api/v1/data/a", 200, "application/json", "{}", "value")]
    [InlineData("/api/v1/data/a", 200, "application/json", """{"value": "milk", "more": 1}""", "/more")]
    [InlineData("/api/v1/data/a", 404, "application/problem+json", """{"detail": "no"}""", "error")]
    [InlineData("/api/v1/log", 200, "application/x-ndjson", "{\"value\": \"a\"}\n{}\n", "value")]
    public void Reports_how_a_response_violates_the_document(string path, int status, string type, string body, string expectedText) =>
        Assert.Contains(expectedText, FindViolation(path, status, type, body), StringComparison.Ordinal);

    private string? FindViolation(string path, int status, string type, string body)
    {
        var violation = _validator.FindViolation(HttpMethod.Get, path, new BufferedResponse(status, type, Encoding.UTF8.GetBytes(body), new Dictionary<string, string>()));
        Assert.Equal(path == "/pages" ? 0 : 1, _validator.ValidatedCount);
        return violation;
    }
}
