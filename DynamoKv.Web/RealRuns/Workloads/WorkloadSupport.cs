using DynamoKv.Engine.Hunting;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Simulation;
using DynamoKv.Engine.Simulation.Clients;
using DynamoKv.Engine.Simulation.Planning;
using DynamoKv.Engine.Testing.Transport;

namespace DynamoKv.Web.RealRuns.Workloads;

/// <summary>Finds the requests of a scenario that the HTTP API cannot express.</summary>
internal static class WorkloadSupport
{
    private const string ByHand = "A 'by_hand' request";

    /// <summary>Returns a message for each distinct problem, with the first place that has it.</summary>
    public static IEnumerable<string> FindProblems(ScenarioFile file) =>
        FindAll(file).DistinctBy(found => found.Problem).Select(found => $"{found.Place}: {found.Problem}");

    private static IEnumerable<(string Place, string Problem)> FindAll(ScenarioFile file)
    {
        if (HuntWorkload.From(file) is not { } workload)
        {
            return [];
        }

        var cluster = file.Cluster.Node;
        var entries = (file.Workload?.Script ?? []).Select(step => (Place: $"Step '{step.Id}'", step.Via))
            .Concat(file.ManualActions.Select(line => (Place: ByHand, (line.Action as RequestAction)?.Via)));
        var scripted = file.Workload?.Script.Length ?? 0;
        return
        [
            .. from ask in ListLoadOperations(workload)
               from problem in FindProblems(ask, workload.Request, cluster)
               select ("The workload", problem),
            .. from step in workload.Script.Index()
               from problem in FindProblems(step.Item.Ask, step.Item.Options ?? workload.Request, cluster)
               select (step.Index < scripted ? $"Step '{step.Item.Id}'" : ByHand, problem),
            .. from entry in entries
               where entry.Via is { } via && !file.Cluster.Nodes.Contains(via)
               select (entry.Place, "'via' names a node that joins later, and a real join takes an unknown time. "
                   + "Use one of the initial nodes."),
            .. FindMembershipProblems(file),
        ];
    }

    private static IEnumerable<(string Place, string Problem)> FindMembershipProblems(ScenarioFile file)
    {
        if (file.Workload is { FollowsMembership: true } && file.ListActions().Any(action =>
                action is PlannedAction.Leave or PlannedAction.Do { Action: JoinAction or LeaveAction }))
        {
            yield return ("workload.follow_membership", "The clients of a real run know only the initial ring, so "
                + "they cannot follow a join or a leave. Remove this field.");
        }
    }

    // One sample of each kind of operation is enough, except that every named key must be checked.
    private static IEnumerable<ScriptOperation> ListLoadOperations(WorkloadPart workload)
    {
        ImmutableArray<string> names = workload.Keys.Names.IsEmpty ? ["key"] : workload.Keys.Names;
        foreach (var key in workload.Clients == 0 ? [] : names.Select(Key.Of))
        {
            if (workload.Mix.Get > 0)
            {
                yield return new ScriptOperation.Get(key);
            }

            if (workload.Mix.Delete > 0)
            {
                yield return new ScriptOperation.Delete(key, new ScriptContext.None());
            }

            if (workload.Mix.Put > 0)
            {
                yield return new ScriptOperation.Put(key, WriteContent.None, new ScriptContext.None())
                {
                    IsAfterRead = workload.Puts is PutMode.Replace or PutMode.AddToSet,
                };
            }
        }
    }

    private static IEnumerable<string> FindProblems(ScriptOperation ask, RequestOptions options, NodeOptions cluster)
    {
        var put = ask as ScriptOperation.Put;
        var sendsGet = ask is ScriptOperation.Get or ScriptOperation.Add or ScriptOperation.Put { IsAfterRead: true };
        var isIfAbsent = put is { OnlyIfAbsent: true };
        var mayReadInWrite = isIfAbsent || ask is ScriptOperation.Delete;
        var quorum = cluster.Quorum;
        (bool Applies, string Problem)[] checks =
        [
            (options.Replicas is { } n && n != quorum.N,
                "the HTTP API has no 'n' per request. Set 'cluster.quorum.n' instead."),
            ((sendsGet || mayReadInWrite) && (!options.NotFoundCounts || options.IsBasicQuorum),
                "the HTTP API has no 'notfound_ok' or 'basic_quorum'. Remove these options."),
            (mayReadInWrite && ((options.Read ?? quorum.R) != quorum.R
                    || (options.PrimariesRead ?? quorum.PrimariesRead) != quorum.PrimariesRead),
                "a delete or an 'only_if_absent' put may read first, but the HTTP API has no 'r' or 'pr' for writes. "
                + "Set them in 'cluster.quorum' instead."),
            (ask is not ScriptOperation.Get && options.OnlyIfUnchanged != isIfAbsent,
                "the HTTP API applies 'only_if_absent' and 'only_if_unchanged' only together, which routes the write "
                + "to the first reachable replica. Use both or neither."),
            (options.Timeout is { } timeout && (timeout.Ticks % TimeSpan.TicksPerMillisecond != 0
                    || timeout.TotalMilliseconds > OperationParser.MaxTimeoutMilliseconds),
                "the HTTP API accepts a request 'timeout' only in whole milliseconds, up to 60s. Change the timeout."),
            (put?.Content.TimeToLive is { } ttl && ttl.Ticks % TimeSpan.TicksPerSecond != 0,
                "the HTTP API accepts a 'ttl' only in whole seconds. Round the value."),
            (put?.Content.Metadata is { Length: > 0 }, "the HTTP API cannot write 'metadata'. Remove the field."),
            (ask.Key.Text.Contains('\0', StringComparison.Ordinal),
                "a URL cannot contain a key with the character U+0000. Rename the key."),
            (WarmUpKeys.Contains(ask.Key),
                $"keys that start with '{WarmUpKeys.Prefix}' are reserved for the warm-up. Rename the key."),
        ];
        return checks.Where(check => check.Applies).Select(check => check.Problem);
    }
}
