using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Simulation;
using DynamoKv.Engine.Simulation.Clients;

namespace DynamoKv.Engine.Hunting;

/// <summary>Combines a scenario's workload, background clients and manual requests into one workload.</summary>
/// <remarks>
/// The lab saves runs with "background" and "by_hand", but neither is sound under other faults. Requests that reach no
/// node are not recorded, and a recorded context could cover writes that the client has not seen in the new run.
/// </remarks>
internal static class HuntWorkload
{
    private const string UnnamedClient = "manual";

    /// <summary>Returns the workload, or null if the scenario sends no requests.</summary>
    public static WorkloadPart? From(ScenarioFile file)
    {
        var workload = file.Workload ?? FromBackground(file) ?? new WorkloadPart();

        // A node that a replaced fault would have added no longer exists.
        var nodes = file.Cluster.Nodes;
        ImmutableArray<ScriptStep> script =
        [
            .. workload.Script.Concat(ConvertManualRequests(file))
                .Select(step => step.Via is not { } via || nodes.Contains(via) ? step : step with { Via = null }),
        ];
        return workload.Clients == 0 && script.IsEmpty ? null : workload with { Script = script };
    }

    /// <summary>Returns a few clients that conflict on a few keys, and send requests as the workload's do.</summary>
    public static WorkloadPart Shorten(WorkloadPart workload) => new()
    {
        Clients = 3,
        Pace = new ClientPace.Open(10),
        Keys = new KeyPart { Count = 2 },
        Puts = workload.Puts,
        Retry = workload.Retry,
        Request = workload.Request,
        Coordination = workload.Coordination,
        FollowsMembership = workload.FollowsMembership,
    };

    private static WorkloadPart? FromBackground(ScenarioFile file) =>
        file.Background is not { } load || load.Start.SinceStart >= (load.Stop?.SinceStart ?? file.Until) ? null : new()
        {
            Clients = load.Clients,
            Start = load.Start.SinceStart,
            Stop = load.Stop?.SinceStart,
            Pace = new ClientPace.Open(load.OperationsPerSecond),
            Keys = new KeyPart { Names = [.. load.Keys.Distinct().Select(key => key.Text)] },
            Mix = new MixPart
            {
                Get = load.GetShare,
                Delete = load.DeleteShare,
                Put = Math.Max(0, Math.Round(1 - load.GetShare - load.DeleteShare, 12)),
            },
            Values = load.Values,
            Coordination = load.Coordination,
        };

    private static IEnumerable<ScriptStep> ConvertManualRequests(ScenarioFile file)
    {
        var takenIds = (file.Workload?.Script ?? []).Select(step => step.Id).ToHashSet(StringComparer.Ordinal);
        var lastSteps = new Dictionary<(string Client, Key Key), string>();
        var number = 0;
        foreach (var (at, _, action) in file.ManualActions)
        {
            if (action is not RequestAction { Request: var request } manual)
            {
                continue;
            }

            string id;
            do
            {
                id = string.Create(CultureInfo.InvariantCulture, $"m{++number}");
            }
            while (takenIds.Contains(id));

            var client = manual.Client ?? UnnamedClient;
            var ask = ToScriptAsk(request, lastSteps.GetValueOrDefault((client, request.Key)));
            lastSteps[(client, request.Key)] = id;
            yield return new ScriptStep(id, client, new ScriptStart.At(at), ask)
            {
                Via = manual.Via,
                Options = request.Options == RequestOptions.None ? null : request.Options,
            };
        }
    }

    private static ScriptOperation ToScriptAsk(ClientRequest request, string? previousStep)
    {
        return request switch
        {
            ClientRequest.Put put => new ScriptOperation.Put(put.Key, put.Content, Replace(put.Context), put.OnlyIfAbsent),
            ClientRequest.Delete delete => new ScriptOperation.Delete(delete.Key, Replace(delete.Context)),
            _ => new ScriptOperation.Get(request.Key),
        };

        ScriptContext Replace(CausalContext? recorded) =>
            recorded is null ? new ScriptContext.None()
            : previousStep is null ? new ScriptContext.LastRead()
            : new ScriptContext.OfStep(previousStep);
    }
}
