using DynamoKv.Engine.Hunting.Shrinking;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Simulation;
using DynamoKv.Engine.Simulation.Clients;

namespace DynamoKv.Engine.Hunting.Recording;

/// <summary>Converts the requests of a run to script steps with fixed times and entry nodes.</summary>
internal sealed class ScriptRecorder
{
    private readonly WorkloadPart _workload;
    private readonly Dictionary<string, ScriptStep> _scriptedSteps;
    private readonly Dictionary<(Key, string Context), string> _stepsByContext = [];
    private readonly List<ScriptStep> _steps = [];

    private ScriptRecorder(ScenarioFile file)
    {
        _workload = file.Workload ?? new WorkloadPart();
        _scriptedSteps = _workload.Script.ToDictionary(step => step.Id);
    }

    /// <summary>Returns one step per operation that started. Retries are left to the retry policy.</summary>
    public static ImmutableArray<ScriptStep> Record(ScenarioFile file, RecordedRun run)
    {
        var recorder = new ScriptRecorder(file);
        foreach (var attempts in run.Requests.GroupBy(request => request.Intent ?? $"{request.Operation}"))
        {
            recorder.Add(attempts.Key, [.. attempts]);
        }

        return [.. recorder._steps];
    }

    /// <summary>Replaces every source of requests with a script.</summary>
    public static ScenarioFile ReplaceLoad(ScenarioFile file, ImmutableArray<ScriptStep> script) => file with
    {
        Background = null,
        Workload = script.IsEmpty ? null : new WorkloadPart
        {
            Script = script,
            Retry = file.Workload?.Retry,
            Request = file.Workload?.Request ?? RequestOptions.None,
            Coordination = file.Workload?.Coordination ?? file.Background?.Coordination ?? Coordination.ServerDriven,
            FollowsMembership = file.Workload is { FollowsMembership: true },
        },

        // A step count identifies a moment only in the run that it was recorded in.
        ManualActions =
        [
            .. from line in file.ManualActions where line.Action is not RequestAction select line with { AfterStep = null },
        ],
    };

    private void Add(string id, RecordedRequest[] attempts)
    {
        var first = attempts[0];
        var start = new ScriptStart.At(first.Intended);
        var step = new ScriptStep(id, first.Client ?? $"c{_steps.Count + 1}", start, new ScriptOperation.Get(first.Key))
        {
            Via = first.Operation?.Entry,
        };
        if (_scriptedSteps.TryGetValue(id, out var scripted))
        {
            var waitsForContext = scripted.Start is ScriptStart.After after
                && after.Step == ScriptEditor.GetContextStep(scripted);
            _steps.Add(scripted with { Start = waitsForContext ? scripted.Start : start, Via = step.Via });
        }
        else if (id == $"{first.Operation}")
        {
            AddSingleRequest(step with { Id = $"event-{first.Sent.Number}" }, first);
        }
        else
        {
            AddGeneratedOperation(step, attempts);
        }
    }

    private void AddGeneratedOperation(ScriptStep step, RecordedRequest[] attempts)
    {
        var (key, mode) = (step.Ask.Key, _workload.Puts);
        ScriptContext context = mode == PutMode.LastRead ? new ScriptContext.LastRead() : new ScriptContext.None();
        var content = attempts.Select(attempt => attempt.Request).OfType<ClientRequest.Put>().FirstOrDefault()?.Content
            ?? WriteContent.Text(step.Id);
        _steps.AddRange(attempts[^1].Kind switch
        {
            OperationKind.Get => [step],
            OperationKind.Delete => [step with { Ask = new ScriptOperation.Delete(key, context) }],
            _ when mode == PutMode.AddToSet => [step with { Ask = new ScriptOperation.Add(key, step.Id) }],

            // A script has no single step that reads and then replaces a value.
            _ when mode == PutMode.Replace =>
            [
                step,
                step with
                {
                    Id = $"{step.Id}-put",
                    Start = new ScriptStart.After(step.Id, StepEnd.Ok, TimeSpan.Zero),
                    Ask = new ScriptOperation.Put(key, content, new ScriptContext.OfStep(step.Id)),
                },
            ],
            _ => (ScriptStep[])[step with { Ask = new ScriptOperation.Put(key, content, context) }],
        });
    }

    // Background and manual requests carry a literal context, which becomes a reference to the step that returned it.
    private void AddSingleRequest(ScriptStep step, RecordedRequest recorded)
    {
        _steps.Add(step with
        {
            Options = recorded.Request?.Options is { } options && options != RequestOptions.None ? options : null,
            Ask = recorded.Request switch
            {
                ClientRequest.Put put =>
                    new ScriptOperation.Put(put.Key, put.Content, FindSource(put.Key, put.Context), put.OnlyIfAbsent),
                ClientRequest.Delete delete => new ScriptOperation.Delete(delete.Key, FindSource(delete.Key, delete.Context)),
                _ => step.Ask,
            },
        });
        if (recorded.Response?.GetLoggedContext() is { } given)
        {
            _stepsByContext.TryAdd((recorded.Key, given.Encode()), step.Id);
        }
    }

    private ScriptContext FindSource(Key key, CausalContext? context) =>
        context is not null && _stepsByContext.TryGetValue((key, context.Encode()), out var step)
            ? new ScriptContext.OfStep(step)
            : new ScriptContext.None();
}
