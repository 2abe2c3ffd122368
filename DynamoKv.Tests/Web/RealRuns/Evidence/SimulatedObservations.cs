using DynamoKv.Engine.Checking;
using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Running;
using DynamoKv.Engine.Simulation.Clients;
using DynamoKv.Web.Live.Tracing;
using DynamoKv.Web.RealRuns.Evidence;
using DynamoKv.Web.RealRuns.Faults;
using DynamoKv.Web.RealRuns.Workloads;

namespace DynamoKv.Tests.RealRuns.Evidence;

/// <summary>What a real run would have observed of a simulated run, and the simulator's own results.</summary>
internal sealed record SimulatedObservations(RealRunObservations Observed, RunOutcome Outcome, SweepRun Metrics)
{
    public static SimulatedObservations Of(ScenarioFile file)
    {
        using var runner = ScenarioRunner.CreateMeasured(file, file.Seed);
        var (outcome, _, metrics) = SweepCellRunner.Run(runner, onAdvanced: null, CancellationToken.None);
        var (run, log) = (runner.Run, runner.Run.Log.ToList());
        var observed = new RealRunObservations
        {
            File = file,
            Seed = file.Seed,
            End = run.Now,
            Nodes = [.. run.Nodes.Select(node => ObserveNode(run, log, node))],
            Attempts = ObserveAttempts(run, log),
            Faults = [.. log.Where(IsFault).Select(entry => new AppliedFault(entry.At, entry.At, entry.At, [entry]))],
            PlannedFaultEnds = file.Faults.Where(fault => run.GetFaultEndTime(fault.Id) is not null)
                .ToDictionary(fault => fault.Id, fault => run.GetFaultEndTime(fault.Id)!.Value),
            UnstartedFaults = [.. run.UnstartedFaults],
            PlannedChanges = run.PlannedChanges,
        };
        return new SimulatedObservations(observed, outcome, metrics);
    }

    private static bool IsFault(LogEntry entry) => entry.What is WorldEvent.FaultInjected or WorldEvent.FaultHealed
        or WorldEvent.NodeCrashed or WorldEvent.NodeRestarted or WorldEvent.NodePaused or WorldEvent.NodeResumed;

    private static ObservedNode ObserveNode(SimulationRun run, List<LogEntry> log, NodeId node)
    {
        var events = log.Where(entry => entry.Node == node && entry.What is not WorldEvent)
            .Select(entry => new MemberTraceEvent(node, entry.At, entry.What));
        var known = run.Inspect(node)?.Membership;
        var membership = MembershipView.Of(known?.Members.Select(member => member.Record) ?? []).With(known?.Numbers);
        return new ObservedNode(
            node, [.. events], new StoppedNodeDisk(new DiskState(node, run.Rows(node), run.Hints(node)), membership));
    }

    private static List<ObservedAttempt> ObserveAttempts(SimulationRun run, List<LogEntry> log)
    {
        var events = log.Where(entry => entry.What is not WorldEvent.MessageSent)
            .ToLookup(entry => EventSubject.OperationOf(entry.What));
        return [.. run.ClientRecords.Select(record => ObserveAttempt(
            record, run.ClientNames[record.Client], record.Operation is null ? [] : [.. events[record.Operation]]))];
    }

    private static ObservedAttempt ObserveAttempt(ClientRecord record, string client, LogEntry[] log)
    {
        var events = log.Select(entry => entry.What).ToArray();
        var entered = events.OfType<TraceEvent.RequestEntered>().FirstOrDefault()?.Request;
        var left = log.FirstOrDefault(entry => entry.What is WorldEvent.ClientLeft);
        var heard = log.FirstOrDefault(entry => entry.What is WorldEvent.ClientHeard);
        var response = heard is null ? null : events.OfType<TraceEvent.ClientAnswered>().First().Response;
        return new ObservedAttempt
        {
            Client = client,
            Intent = events.OfType<WorldEvent.OfClient>().FirstOrDefault()?.Intent ?? $"unsent-{record.Intent}",
            Attempt = record.Attempt,
            Request = (entered ?? CreateLostRequest(record)) with { Operation = default },
            Entry = record.Operation?.Entry,
            Element = record.Element,
            Intended = record.Intended,
            Invoked = record.Invoked,
            Returned = heard?.At,
            Loss = record.Operation is null ? ClientLoss.NobodyUp : (left?.What as WorldEvent.ClientLeft)?.Reason,
            Abandoned = left?.At,
            Outcome = record.Outcome,
            MayHaveArrived = entered is not null,
            Response = response is null ? null : ObserveResponse(response, record.Outcome),
        };
    }

    private static ClientRequest CreateLostRequest(ClientRecord record) => record.Kind switch
    {
        OperationKind.Get => new ClientRequest.Get(default, record.Key, RequestOptions.None),
        OperationKind.Delete => new ClientRequest.Delete(default, record.Key, RequestOptions.None, Context: null),
        _ => new ClientRequest.Put(default, record.Key, RequestOptions.None, WriteContent.Text("lost"), null, false),
    };

    private static ObservedResponse ObserveResponse(ClientResponse response, ClientOutcome outcome) => new(outcome)
    {
        Operation = response.Operation,
        Coordinator = response.Coordinator,
        Context = response.GetContext(),
        Written = (response as ClientResponse.Stored)?.Dot,
        Versions = response is ClientResponse.Read read
            ? [.. read.Versions.Siblings.Select(one => new ObservedVersion(one.Dot, one.Value, one.IsTombstone))]
            : [],
        IsNothingToDelete = response is ClientResponse.NothingToDelete,
    };
}
