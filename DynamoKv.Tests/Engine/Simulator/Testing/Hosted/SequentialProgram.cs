using DynamoKv.Engine.DataApi;
using DynamoKv.Engine.Scenarios.Running;
using DynamoKv.Engine.Testing;
using DynamoKv.Engine.Testing.Hosted;

namespace DynamoKv.Tests.Testing.Hosted;

/// <summary>Stands in for a program that sends one request at a time to a test cluster, and retries errors.</summary>
internal sealed class SequentialProgram(TestCluster cluster)
{
    private static readonly RequestOptions Options = new(IsSloppy: false);

    public TestCluster Cluster => cluster;

    public string User { get; set; } = TestCluster.UnnamedUser;

    /// <param name="program">Returns false if its check fails.</param>
    public static WorldRunResult Run(WorldCase worldCase, Func<SequentialProgram, bool> program)
    {
        var file = TestClusterScenario.ForRun(worldCase);
        using var run = ScenarioRunner.CreateRun(file, file.Seed, new MemoryStoreFactory(), new());
        var cluster = new TestCluster(run, worldCase);
        var result = cluster.GetResult(program(new(cluster)) ? null : new InvalidDataException("The check failed."));
        return result with { Log = [.. result.Log] };
    }

    /// <summary>Returns the live values and their context, or null if two attempts fail.</summary>
    public (string[] Values, CausalContext Context)? Read(string key)
    {
        var request = new ClientRequest.Get(default, Key.Of(key), Options);
        return (Send(request) as ClientResponse.Read ?? Send(request) as ClientResponse.Read) is { } read
            ? ([.. read.Versions.Siblings.Where(one => !one.IsTombstone).Select(one => one.ValueAsText())],
                read.Context)
            : null;
    }

    public bool Write(string key, string value, CausalContext? context, TimeSpan? ttl = null)
    {
        var content = WriteContent.Text(value) with { TimeToLive = ttl };
        var request = new ClientRequest.Put(default, Key.Of(key), Options, content, context, OnlyIfAbsent: false);
        return Send(request) is ClientResponse.Written;
    }

    /// <summary>Sends the steps of a put with If-Match, as a server does.</summary>
    /// <param name="afterStep">Runs after each step that gets a response.</param>
    public void WriteIfMatch(string key, string value, string tag, Action? afterStep = null)
    {
        var put = new ClientRequest.Put(default, Key.Of(key), Options, WriteContent.Text(value), null, false);
        var steps = new ConditionalWriteSteps(put, new(EntityTagCondition.Parse(tag), null));
        while (steps.Next is { } next && cluster.Send(User, via: null, next, steps) is { } response)
        {
            steps.Receive(response);
            afterStep?.Invoke();
        }
    }

    /// <summary>Reads, changes and writes a key, and returns true if one of three attempts succeeds.</summary>
    public bool Update(string key, Func<string[], string> change, bool sendsContext = true) => Enumerable.Range(0, 3)
        .Any(_ => Read(key) is { } read && Write(key, change(read.Values), sendsContext ? read.Context : null));

    private ClientResponse? Send(ClientRequest request)
    {
        var response = cluster.Send(User, via: null, request);
        if (response is not (null or ClientResponse.Read or ClientResponse.Written))
        {
            cluster.Advance(TestCluster.DefaultRetryDelay);
        }

        return response;
    }
}
