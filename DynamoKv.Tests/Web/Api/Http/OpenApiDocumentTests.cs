using System.Text.Json;
using System.Text.Json.Nodes;
using Json.Schema;

namespace DynamoKv.Tests.Api.Http;

/// <summary>Tests that the OpenAPI document has the names and types that client generators need.</summary>
public sealed class OpenApiDocumentTests(SharedServer server)
{
    private const string DataPath = "/api/v1/data/{key}";
    private const string RunPath = "/api/v1/runs/{run}";

    // These are method names in generated clients. Add new IDs, but never rename or remove one.
    private const string ReleasedIds = """
        addNode backUpNode clearPlan commitPlan compareMerkleTrees compareRuns compareVectorClocks controlExperiment
        controlRun decommissionNode deleteExperiment deleteRun deleteValue deliverHints exchangeVersions exportData
        exportExperimentResults exportRun forgetMember getCluster getExperiment getExperimentResults getGossipStatus
        getLiveness getMerkleTree getNodeStatus getPlan getPreferenceList getQuorum getReadiness getReplicas getRing
        getRun getRunLog getRunVerdicts getServerInfo getStorageStatistics getValue getVectorClock healFault
        importData injectFault listEvents listExperiments listFaults listGossipMembers listGossipRumors listHints
        listKeys listResources listRuns planJoin planLeave planQuorumChange putValue runBatch startExperiment startRun
        syncNodes confirmBackup
        """;

    private static string? _document;

    [Fact]
    public async Task The_document_keeps_the_released_version_of_the_specification() =>
        Assert.StartsWith("3.1.", (string?)(await GetDocumentAsync())["openapi"], StringComparison.Ordinal);

    [Fact]
    public async Task The_server_is_the_origin_of_the_document()
    {
        var servers = (await GetDocumentAsync())["servers"]!.AsArray();

        Assert.Equal("/", (string?)Assert.Single(servers)!["url"]);
    }

    [Fact]
    public async Task Every_operation_has_a_unique_camel_case_id()
    {
        var ids = GetOperations(await GetDocumentAsync()).Select(operation => operation.Id).ToList();

        Assert.NotEmpty(ids);
        Assert.All(ids, id => Assert.Matches("^[a-z]+([A-Z][a-z]+)+$", id));
        Assert.Distinct(ids);
    }

    [Fact]
    public async Task Released_operation_ids_do_not_change()
    {
        var ids = GetOperations(await GetDocumentAsync()).Select(operation => operation.Id).ToHashSet();

        Assert.Superset(ReleasedIds.Split([' ', '\r', '\n'], StringSplitOptions.RemoveEmptyEntries).ToHashSet(), ids);
    }

    [Theory]
    [InlineData(DataPath, "get", "getValue")]
    [InlineData(DataPath, "head", "getValueHeaders")]
    [InlineData(DataPath, "put", "putValue")]
    [InlineData("/api/v1/keys", "get", "listKeys")]
    [InlineData(RunPath, "get", "getRun")]
    [InlineData(RunPath + "/gossip/join", "post", "addNodeInRun")]
    public async Task An_operation_is_named_for_what_it_does(string path, string method, string id) =>
        Assert.Equal(id, (string?)(await GetDocumentAsync())["paths"]![path]![method]!["operationId"]);

    [Fact]
    public async Task A_per_run_copy_has_the_id_of_the_original_with_a_suffix()
    {
        var operations = GetOperations(await GetDocumentAsync());
        var pairs = (from copy in operations
                     where copy.Path.StartsWith(RunPath, StringComparison.Ordinal)
                     join original in operations
                         on (copy.Method, "/api/v1" + copy.Path[RunPath.Length..])
                         equals (original.Method, original.Path)
                     select (Original: original.Id, Copy: copy.Id)).ToList();

        Assert.NotEmpty(pairs);
        Assert.All(pairs, pair => Assert.Equal(pair.Original + "InRun", pair.Copy));
    }

    [Fact]
    public async Task Every_operation_has_one_tag_and_every_tag_is_described()
    {
        var document = await GetDocumentAsync();
        var tags = document["tags"]!.AsArray();

        var used = GetOperations(document).Select(one => (string?)Assert.Single(one.Json["tags"]!.AsArray()));
        Assert.Equal(tags.Select(tag => (string?)tag!["name"]).ToHashSet(), used.ToHashSet());
        Assert.Equal("Data", (string?)tags[0]!["name"]);
        Assert.All(tags, tag => Assert.EndsWith(".", (string?)tag!["description"], StringComparison.Ordinal));
    }

    [Fact]
    public async Task Every_request_and_response_body_has_a_schema()
    {
        var bodies = GetProperties(await GetDocumentAsync(), "content")
            .SelectMany(content => content.AsObject()).Select(mediaType => mediaType.Value!).ToList();

        Assert.NotEmpty(bodies);
        ProblemAssert.None(bodies.Where(body => body["schema"] is not JsonObject { Count: > 0 })
            .Select(body => $"{body.GetPath()} has no schema."));
    }

    [Fact]
    public async Task Every_response_has_a_body_except_for_head_requests_and_304() => Assert.All(
        GetOperations(await GetDocumentAsync()),
        operation => Assert.All(
            operation.Json["responses"]!.AsObject(),
            response => Assert.Equal(
                operation.Method != "head" && response.Key != "304", response.Value!["content"] is not null)));

    [Theory]
    [InlineData("200", "application/json")]
    [InlineData("300", "application/json")]
    [InlineData("default", "application/problem+json application/json")]
    public async Task A_read_keeps_its_type(string status, string mediaTypes)
    {
        var content = (await GetDocumentAsync())["paths"]![DataPath]!["get"]!["responses"]![status]!["content"]!;

        Assert.Equal(mediaTypes.Split(' '), content.AsObject().Select(mediaType => mediaType.Key));
        Assert.Equal("#/components/schemas/GetAnswer", (string?)content["application/json"]!["schema"]!["$ref"]);
    }

    [Fact]
    public async Task Numbers_are_typed_as_numbers()
    {
        var document = await GetDocumentAsync();
        var numeric = GetProperties(document, "type").OfType<JsonArray>()
            .Where(types => types.Any(type => (string?)type is "integer" or "number")).ToList();

        Assert.NotEmpty(numeric);
        Assert.All(numeric, types => Assert.DoesNotContain("string", types.Select(type => (string?)type)));
        var experiment = document["paths"]!["/api/v1/experiments/{number}"]!["get"]!["parameters"]![0]!;
        Assert.Equal("integer", (string?)experiment["schema"]!["type"]);
    }

    [Theory]
    [InlineData("PutValue", """{"value": "milk", "context": "AQ", "ttl_seconds": 60}""", true)]
    [InlineData("PutValue", """{"context": "AQ"}""", false)]
    [InlineData("PutValue", """{"value": "milk", "contxt": "AQ"}""", false)]
    [InlineData("PutValue", """{"value": "milk", "ttl_seconds": "60"}""", false)]
    [InlineData("DeleteValue", """{"context": "AQ"}""", true)]
    [InlineData("RunBatch", """{"op": "get", "key": "a"}""", true)]
    [InlineData("RunBatch", """{"op": "get"}""", false)]
    [InlineData("ImportData", """{"key": "a", "value": "1", "ttl_seconds": 60}""", true)]
    [InlineData("ImportData", """{"key": "a", "siblings": [{"value": "1", "timestamp": 1.5}]}""", true)]
    [InlineData("ImportData", """{"key": "a", "siblings": "1"}""", false)]
    [InlineData("InjectFault", """{"for": "10s", "crash": {"node": "primary(cart)"}}""", true)]
    [InlineData("InjectFault", """{"partition": {"groups": [["a"], ["b", "c"]]}}""", true)]
    [InlineData("InjectFault", """{"link": {"from": "a", "delay": "300ms", "loss": "5%", "duplicate": 0.02}}""", true)]
    [InlineData("InjectFault", """{"crash": "A"}""", false)]
    [InlineData("InjectFault", """{"partition": {"shape": "thirds"}}""", false)]
    [InlineData("StartRun", """{"dynamokv": 1, "title": "A scenario"}""", true)]
    public async Task A_request_schema_accepts_only_well_formed_bodies(string name, string body, bool isValid)
    {
        var schema = (await GetDocumentAsync())["components"]!["schemas"]![name + "Request"]!;
        using var value = JsonDocument.Parse(body);

        Assert.Equal(isValid, JsonSchema.FromText(schema.ToJsonString()).Evaluate(value.RootElement).IsValid);
    }

    private async Task<JsonNode> GetDocumentAsync() =>
        JsonNode.Parse(_document ??= (await server.GetAsync("/openapi/v1.json")).Text)!;

    private static List<Operation> GetOperations(JsonNode document) =>
    [
        .. from path in document["paths"]!.AsObject()
           from method in path.Value!.AsObject()
           select new Operation(path.Key, method.Key, (string?)method.Value!["operationId"] ?? "", method.Value!),
    ];

    /// <summary>Returns the values of all properties with the given name, at any depth.</summary>
    private static IEnumerable<JsonNode> GetProperties(JsonNode? node, string name) => node switch
    {
        JsonObject properties => properties.SelectMany(property =>
            property.Key == name && property.Value is { } value ? [value] : GetProperties(property.Value, name)),
        JsonArray items => items.SelectMany(item => GetProperties(item, name)),
        _ => [],
    };

    private sealed record Operation(string Path, string Method, string Id, JsonNode Json);
}
