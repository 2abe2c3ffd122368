using System.Diagnostics;
using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Running;

namespace DynamoKv.Web.Sessions.Experiments;

/// <summary>Simulates one run of an experiment page in short steps, and stops it at the page's limits.</summary>
internal sealed class PreviewSimulation : IDisposable
{
    private readonly long _start = Stopwatch.GetTimestamp();
    private readonly ScenarioFile _cell;
    private readonly PreviewLimits _limits;
    private readonly ScenarioRunner _runner;
    private readonly MeasuredRun _measured;

    public PreviewSimulation(ScenarioFile cell, ulong seed, PreviewLimits limits)
    {
        (_cell, _limits) = (cell, limits);
        _runner = ScenarioRunner.CreateMeasured(cell, seed);
        _measured = new MeasuredRun(_runner);
    }

    /// <summary>Continues the run. Returns its result, or null if the condition became true first.</summary>
    public PreviewRunResult? RunUntil(Func<bool> shouldPause)
    {
        while (_measured.Step())
        {
            if (_limits.CheckProgress(_cell, _runner.Run, Stopwatch.GetElapsedTime(_start)) is { } problem)
            {
                return PreviewRunResult.Failure(problem);
            }

            if (shouldPause())
            {
                return null;
            }
        }

        return new PreviewRunResult(_measured.Result.Metrics, _runner.Run.Log.Count);
    }

    public void Dispose() => _runner.Dispose();
}
