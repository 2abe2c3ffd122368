// Tests how request parameters and bucket properties determine the quorum of a Riak request.
using DynamoKv.Tests.Sessions;
using DynamoKv.Web.Sessions.Registry;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.TestHost;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.Api.Riak;

[Collection(RiakCollection.Name)]
public sealed class RiakQuorumTests(RiakServer server, RiakQuorumTests.RecordingServer recorder)
    : IClassFixture<RiakQuorumTests.RecordingServer>
{
    // The server caches the properties of a bucket, so each test has its own bucket.
    private readonly string _key = $"/buckets/{recorder.Reset()}/keys/k";

    [Theory]
    [InlineData("", true, false)]
    [InlineData("?notfound_ok=true&basic_quorum=false", true, false)]
    [InlineData("?notfound_ok=False&basic_quorum=TRUE", false, true)]
    [InlineData("?notfound_ok=default&basic_quorum=default", true, false)]
    public async Task Get_passes_notfound_ok_and_basic_quorum_to_the_cluster(string query, bool notFoundCounts, bool isBasic)
    {
        await recorder.GetAsync(_key + query);

        Assert.Equal((notFoundCounts, isBasic), (recorder.LastOptions!.NotFoundCounts, recorder.LastOptions.IsBasicQuorum));
    }

    [Fact]
    public async Task Notfound_ok_and_basic_quorum_can_be_set_as_bucket_properties()
    {
        var bucket = "/buckets/" + server.CreateBucketName();
        Assert.Equal(204, (await server.PutJsonAsync(bucket + "/props", "{\"props\":{\"notfound_ok\":false,\"basic_quorum\":true}}")).Status);

        var props = (await server.GetAsync(bucket + "/props"))["props"];
        Assert.Equal((false, true), (props.GetProperty("notfound_ok").GetBoolean(), props.GetProperty("basic_quorum").GetBoolean()));
        (await server.GetAsync(bucket + "/keys/k")).AssertPlainText(404, "not found\n");
        Assert.Equal(204, (await server.StoreAsync(bucket + "/keys/k?w=3", "v")).Status);
        Assert.Equal((200, "v"), (await server.GetAsync(bucket + "/keys/k")) is var read ? (read.Status, read.Text) : default);
    }

    [Fact]
    public async Task A_precondition_is_checked_on_the_only_replica_when_n_val_is_1()
    {
        var bucket = $"/buckets/{server.CreateBucketName()}";
        await server.PutJsonAsync(bucket + "/props", """{"props":{"n_val":1}}""");
        foreach (var path in Enumerable.Range(0, 30).Select(number => $"{bucket}/keys/k{number}"))
        {
            await server.StoreAsync(path, "milk");

            Assert.Equal(204, (await server.StoreAsync(path, "bread", ("If-Match", "*"))).Status);
        }
    }

    [Theory]
    [InlineData("r=many")]
    [InlineData("pr=7")]
    public async Task A_conditional_put_accepts_read_parameters_that_are_not_quorums(string query)
    {
        var path = $"/buckets/{server.CreateBucketName()}/keys/k?{query}";

        Assert.Equal(204, (await server.StoreAsync(path, "milk", ("If-None-Match", "*"))).Status);
        Assert.Equal(204, (await server.StoreAsync(path, "bread", ("If-Match", "*"))).Status);
    }

    [Slow]
    [Theory]
    [InlineData("If-Match")]
    [InlineData("If-None-Match")]
    public async Task A_precondition_check_honors_the_primary_read_quorum_of_the_bucket(string header)
    {
        const string StrictBucketPath = "/buckets/strict";
        using var own = new RiakServer();
        await own.PutJsonAsync(StrictBucketPath + "/props", """{"props":{"pr":"all"}}""");
        var primary = (await own.GetAsync(StrictBucketPath + "/keys/k/preflist"))["preflist"][2].GetProperty("node").GetString()!;
        own.Runs.Main.Controls!.Apply(new CrashAction(new NodeId(primary), CrashLoss.Memory));

        Assert.Equal(503, (await own.StoreAsync(StrictBucketPath + "/keys/k", "milk", (header, "*"))).Status);
        Assert.Equal(204, (await own.StoreAsync(StrictBucketPath + "/keys/k", "milk")).Status);
    }

    [Theory]
    [InlineData("", null, null)]
    [InlineData("?r=one", null, null)]
    [InlineData("?r=all", 3, null)]
    [InlineData("?rw=all", 3, null)]
    [InlineData("?pr=all", 3, 3)]
    public async Task A_conditional_delete_reads_with_its_own_quorum_parameters(string query, int? expectedR, int? expectedPr)
    {
        await recorder.SendAsync(HttpMethod.Delete, _key + query, null, ("If-Match", "*"));

        Assert.Equal((expectedR, expectedPr), (recorder.LastOptions!.Read, recorder.LastOptions.PrimariesRead));
    }

    [Theory]
    [InlineData("{}", "", null, null)]
    [InlineData("""{"rw":"all"}""", "", 3, 3)]
    [InlineData("""{"rw":"all"}""", "?rw=default", 3, 3)]
    [InlineData("""{"rw":"all"}""", "?rw=2", 2, 2)]
    [InlineData("""{"rw":"all"}""", "?r=1", 1, 3)]
    [InlineData("""{"rw":3,"n_val":2}""", "", 2, 2)]
    public async Task A_delete_uses_the_rw_property_unless_the_request_overrides_it(
        string properties, string query, int? expectedR, int? expectedW)
    {
        recorder.BucketProperties = await StoreAsync(recorder.Harness, properties);

        await recorder.SendAsync(HttpMethod.Delete, _key + query);

        Assert.Equal((expectedR, expectedW), (recorder.LastOptions!.Read, recorder.LastOptions.Write));
    }

    [Theory]
    [InlineData("GET", "sloppy_quorum=false")]
    [InlineData("PUT", "sloppy_quorum=false")]
    [InlineData("DELETE", "sloppy=false")]
    public async Task Sloppy_and_timeout_ms_are_passed_to_the_cluster(string method, string query)
    {
        var body = method == "PUT" ? RiakServer.CreateTextBody("v") : null;
        await recorder.SendAsync(new HttpMethod(method), $"{_key}?{query}&timeout_ms=250", body);

        Assert.False(recorder.LastOptions!.IsSloppy);
        Assert.Equal(TimeSpan.FromMilliseconds(250), recorder.LastOptions.Timeout);
    }

    [Theory]
    [InlineData("If-Match")]
    [InlineData("If-None-Match")]
    public async Task A_conditional_put_reads_with_a_higher_quorum_on_request(string header)
    {
        await recorder.SendAsync(
            HttpMethod.Put, _key + "?r=all&pr=2", RiakServer.CreateTextBody("v"), (header, "*"));

        Assert.Equal((3, 2), (recorder.LastOptions!.Read, recorder.LastOptions.PrimariesRead));
    }

    [Fact]
    public async Task Quorum_values_are_interpreted_relative_to_the_n_val_of_the_bucket()
    {
        var bucket = "/buckets/" + server.CreateBucketName();
        Assert.Equal("not_valid_quorum", (await server.PutJsonAsync(bucket + "/props", "{\"props\":{\"n_val\":2,\"r\":3}}"))["r"].GetString());
        Assert.Equal(204, (await server.PutJsonAsync(bucket + "/props", "{\"props\":{\"n_val\":2,\"r\":\"all\"}}")).Status);

        Assert.Equal(2, (await server.GetAsync(bucket + "/props"))["props"].GetProperty("n_val").GetInt32());
        Assert.Equal(2, (await server.GetAsync(bucket + "/keys/k/preflist"))["preflist"].GetArrayLength());
        (await server.GetAsync(bucket + "/keys/k?r=3")).AssertPlainText(400, "invalid for bucket n value of 2");
        Assert.Equal(204, (await server.StoreAsync(bucket + "/keys/k?w=all", "v")).Status);
        Assert.Equal("v", (await server.GetAsync(bucket + "/keys/k")).Text);
    }

    [Fact]
    public async Task Get_returns_503_instead_of_404_when_only_empty_fallback_nodes_respond()
    {
        recorder.HasOnlyFallbackNodes = true;
        const string path = "/types/carts/buckets/b/keys/k";
        using var content = ServerFixture.CreateTextContent("v", "text/plain");

        Assert.Equal(204, (await recorder.SendAsync(HttpMethod.Put, path, content)).Status);
        var read = await recorder.GetAsync(path);

        Assert.Equal((503, "PR-value unsatisfied: 0/1\n"), (read.Status, read.Text));
    }

    private static async Task<SiblingSet> StoreAsync(SessionTestHarness harness, string value)
    {
        var write = harness.SubmitAsync(SessionTestHarness.CreatePut("properties", value));
        return ((ClientResponse.Written)await harness.Time.AdvanceUntilCompletedAsync(write)).Versions;
    }

    /// <summary>A server with a stub cluster that holds no data and records the last request's options.</summary>
    public sealed class RecordingServer : ServerFixture
    {
        private static readonly NodeId A = new("A");
        private static readonly NodeId D = new("D");

        private int _buckets;

        internal SessionTestHarness Harness { get; } = new();

        public RequestOptions? LastOptions { get; private set; }

        public SiblingSet BucketProperties { get; set; } = SiblingSet.Empty;

        /// <summary>True to simulate a cluster in which only fallback nodes respond.</summary>
        public bool HasOnlyFallbackNodes { get; set; }

        /// <summary>Forgets the previous test, and returns the name of an unused bucket.</summary>
        public string Reset()
        {
            (LastOptions, BucketProperties, HasOnlyFallbackNodes) = (null, SiblingSet.Empty, false);
            return $"b{++_buckets}";
        }

        public override async ValueTask DisposeAsync()
        {
            await base.DisposeAsync();
            Harness.Dispose();
        }

        protected override void ConfigureWebHost(IWebHostBuilder builder)
        {
            base.ConfigureWebHost(builder);
            builder.ConfigureTestServices(services => services.AddSingleton<IRunRegistry>(new ScriptedSession(Harness.Main, Respond)));
        }

        private ClientResponse Respond(ClientRequest request)
        {
            LastOptions = request.Options;
            var fallback = new Participation([D], [D], [], [], required: 1).WithHinted([new FallbackReplica(D, A)]);
            var isProperties = request.Key.Text.StartsWith("riak-props:", StringComparison.Ordinal);
            var stored = isProperties ? BucketProperties : SiblingSet.Empty;
            var context = new CausalContext(VectorClock.Empty, null);
            return !HasOnlyFallbackNodes
                ? new ClientResponse.Read(request.Operation, A, Participation.None, stored, context, [])
                : request is ClientRequest.Put ? new ClientResponse.Written(request.Operation, D, fallback, SiblingSet.Empty, new Dot(new VersionActor(D, 1), 1))
                : new ClientResponse.QuorumMissed(request.Operation, D, fallback, request.Kind, MayBeSeen: false);
        }
    }
}
