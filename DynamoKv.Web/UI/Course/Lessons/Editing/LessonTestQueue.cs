using DynamoKv.Engine.Lessons;
using DynamoKv.Engine.Lessons.Authoring;
using DynamoKv.Web.Sessions.Simulation;

namespace DynamoKv.Web.UI.Course.Lessons.Editing;

/// <summary>
/// Tests the lessons of all editors on a server, one at a time, so that authors together use at most one core. Classes
/// never wait in this queue. Thread-safe.
/// </summary>
internal sealed class LessonTestQueue(TimeProvider time, SimulationOptions? limits = null) : IDisposable
{
    private readonly SemaphoreSlim _turn = new(1);
    private readonly int _maxNodes = (limits ?? new SimulationOptions()).MaxNodes;

    public static TimeSpan TimeLimit { get; } = TimeSpan.FromMinutes(1);

    /// <exception cref="OperationCanceledException">The test was canceled.</exception>
    public async Task<LessonTestResult> TestAsync(Lesson lesson, CancellationToken cancellation)
    {
        if (lesson.Scenario.Cluster.Nodes.Length is var nodes && nodes > _maxNodes)
        {
            return Refuse(
                TextTemplate.Format(LessonEditorText.NodeLimit, _maxNodes), TextTemplate.Format(LessonEditorText.TooManyNodes, nodes));
        }

        await _turn.WaitAsync(cancellation);
        try
        {
            using var deadline = new CancellationTokenSource(TimeLimit, time);
            using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancellation, deadline.Token);
            return await Task.Run(() => LessonTester.Run(lesson, stop.Token), stop.Token).ConfigureAwait(false);
        }
        catch (OperationCanceledException) when (!cancellation.IsCancellationRequested)
        {
            return Refuse(TextTemplate.Format(LessonEditorText.TimeLimit, TimeLimit.TotalSeconds), LessonEditorText.TimedOut);
        }
        finally
        {
            _turn.Release();
        }
    }

    public void Dispose() => _turn.Dispose();

    private static LessonTestResult Refuse(string expected, string happened) =>
        new([new LessonProblem(new(null, "scenario"), expected, happened)], IsPlayable: false);
}
