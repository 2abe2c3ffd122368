using DynamoKv.Web.Sessions.Registry;

namespace DynamoKv.Tests.Api.Http;

/// <summary>
/// Tests that XML comments from referenced projects survive filtering and reach the OpenAPI document.
/// </summary>
public sealed class OpenApiCommentTests(ServerFixture server) : IClassFixture<ServerFixture>
{
    [Fact]
    public async Task Every_schema_from_another_project_has_a_description()
    {
        var names = new[] { typeof(HashRing), typeof(IRunRegistry) }.SelectMany(type => type.Assembly.GetTypes()).Select(type => type.Name).ToHashSet();
        var schemas = (await server.GetAsync("/openapi/v1.json"))["components"].GetProperty("schemas").EnumerateObject()
            .Where(schema => names.Contains(schema.Name)).ToArray();

        Assert.NotEmpty(schemas);
        ProblemAssert.None(schemas.Where(schema => !schema.Value.TryGetProperty("description", out _))
            .Select(schema => $"{schema.Name} has no description. Add the type to DynamoKv.Web/ApiComments.xslt."));
    }
}
