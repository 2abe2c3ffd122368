using DynamoKv.Benchmarks.Processes;

namespace DynamoKv.Benchmarks.Serving;

/// <summary>Shared cluster settings and benchmark subjects for the "serve" command.</summary>
internal static class ServeBenchmarkHelpers
{
    public static readonly string[] InMemorySettings = ["--DynamoKv:Storage:Kind=memory"];
    public static readonly string[] SingleReplicaSettings = ["--DynamoKv:Quorum:N=1", "--DynamoKv:Quorum:R=1", "--DynamoKv:Quorum:W=1"];

    /// <summary>The goal for the ratio of this build to another build.</summary>
    public static RatioGoal NoRegressionGoal { get; } = new(0.95, 0.95);

    public static Func<LoadRoundResult, (string, bool, bool)> CreateRateEvaluator(double target, double minimum) =>
        result => ($"{result.Throughput:N0} keys/s, {result.Failed} failed", result.Throughput >= target, result.Throughput >= minimum);

    public static BenchmarkSubject CreatePutSubject(string name, RealCluster cluster) => CreateSubject(name, cluster, LoadRequests.BuildPut);

    public static BenchmarkSubject CreateGetSubject(string name, RealCluster cluster) => CreateSubject(name, cluster, LoadRequests.BuildGet);

    public static BenchmarkSubject CreateBatchSubject(RealCluster cluster) =>
        new("three", cluster.Nodes, duration => PipelinedLoadGenerator.RunBatchAsync(GetFirstNodePort(cluster), duration));

    public static BenchmarkSubject CreateSubject(string name, RealCluster cluster, LoadRequestFactory requests) =>
        CreateSubject(name, GetFirstNodePort(cluster), requests) with { Nodes = cluster.Nodes };

    public static BenchmarkSubject CreateSubject(string name, int port, LoadRequestFactory requests)
    {
        var load = new LoadGenerator(port, requests);
        return new BenchmarkSubject(name, [], duration => load.RunAsync(duration));
    }

    public static Task PreloadAsync(RealCluster cluster) =>
        new LoadGenerator(GetFirstNodePort(cluster), LoadRequests.BuildPut).PreloadAsync(LoadRequests.HotKeys.Count);

    public static int GetFirstNodePort(RealCluster cluster) => cluster.Nodes[0].ClientAddress.Port;

    public static Task<RealCluster> StartClusterAsync(int count, string folder, string name, string[] settings) =>
        RealCluster.StartAsync(count, Path.Combine(folder, name), settings);

    /// <summary>Starts a cluster of the build at a path, which is a DynamoKv.Web.dll or an executable.</summary>
    public static Task<RealCluster> StartBuildAsync(string program, int count, string folder, params string[] settings)
    {
        var cluster = RealCluster.Create(count, folder, settings);
        foreach (var node in cluster.Nodes)
        {
            node.AssemblyPath = Path.GetFullPath(program);
        }

        return cluster.StartAsync();
    }
}
