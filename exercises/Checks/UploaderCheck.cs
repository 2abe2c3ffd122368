using DynamoKv.Client;
using DynamoKv.Engine.Testing;

namespace DynamoKv.Exercises.Checks;

/// <summary>Checks exercise 5. Three devices upload during random faults, a long outage and a short outage.</summary>
internal sealed class UploaderCheck(SimulatedWorld world, Func<Device, IUploader> create)
{
    private const int MaxRequests = 28;

    // The deadlines and the test for lockstep are fair only if the network adds no random delays.
    private const string FixedNetwork = "network: { latency: 1ms, client: 1ms }";

    private static readonly TimeSpan Lockstep = TimeSpan.FromMilliseconds(50);
    private static readonly TimeSpan CountingInterval = TimeSpan.FromSeconds(1);
    private static readonly string[] Names = ["ann", "bob", "eve"];

    private readonly Device _checker = Device.Create(world, "checker");
    private readonly IUploader[] _uploaders =
        [.. Names.Select(name => create(Device.Create(world, name, hasClientRetries: false)))];

    public static Task<HuntReport> HuntAsync(Func<Device, IUploader> create, SimulateOptions? options = null) =>
        CheckSteps.HuntAsync(
            create, options, nodes: 3, quorum: 2, world => new UploaderCheck(world, create).RunAsync(), FixedNetwork);

    private async Task RunAsync()
    {
        var longOutage = TimeSpan.FromSeconds(world.Random.Next(20, 31));
        await world.FinishAndSettleAsync(UploadAsync("photo"));
        await RequireStoredAsync("photo");

        var requests = await UploadDuringOutageAsync("video", longOutage, recovery: TimeSpan.FromSeconds(12));
        var spreads = Enumerable.Range(0, requests.Min(times => times.Length))
            .Select(attempt => requests.Max(times => times[attempt]) - requests.Min(times => times[attempt]));
        Require.That(
            spreads.Any(spread => spread > Lockstep),
            "The devices retried in lockstep, so their requests hit the cluster in waves.");

        await UploadDuringOutageAsync("note", TimeSpan.FromMilliseconds(100), recovery: TimeSpan.FromMilliseconds(900));
    }

    /// <summary>Returns the times at which each device sent a request during the outage.</summary>
    private async Task<TimeSpan[][]> UploadDuringOutageAsync(string file, TimeSpan outage, TimeSpan recovery)
    {
        var earlier = world.Attempts.Count;
        var end = world.Elapsed + outage;
        world.Nodes.ToList().ForEach(world.Faults.Crash);
        var uploads = UploadAsync(file);

        // Counting during the outage stops a storm before it slows down the simulation.
        while (world.Elapsed < end)
        {
            await world.DelayAsync(outage < CountingInterval ? outage : CountingInterval);
            Require.That(
                world.Attempts.Skip(earlier).CountBy(attempt => attempt.Client).All(sent => sent.Value <= MaxRequests),
                $"A device sent more than {MaxRequests} requests during one outage.");
        }

        var requests = world.Attempts.Skip(earlier).ToLookup(attempt => attempt.Client, attempt => attempt.SentAt);
        world.Nodes.ToList().ForEach(world.Faults.Restart);
        Require.That(
            await world.FinishesWithinAsync(uploads, recovery),
            $"An upload was not finished {recovery.TotalSeconds} s after an outage of {outage.TotalSeconds} s.");
        await RequireStoredAsync(file);
        return [.. Names.Select(name => requests[name].ToArray())];
    }

    private Task UploadAsync(string file) => Task.WhenAll(
        Names.Zip(_uploaders, (name, uploader) => uploader.UploadAsync($"{name}/{file}", $"{file} of {name}")));

    private Task RequireStoredAsync(string file) => Task.WhenAll(Names.Select(async name =>
    {
        var read = await _checker.ReadAsync($"{name}/{file}", new GetOptions { ReadQuorum = CheckSteps.Replicas });
        Require.That(
            read.Exists && read.Siblings.All(sibling => sibling.Value.ToString() == $"{file} of {name}"),
            $"The upload of '{name}/{file}' returned, but its text is not stored.");
    }));
}
