using DynamoKv.Engine.Assignments;
using DynamoKv.Engine.Lessons;
using DynamoKv.Web.UI.Player.Runs;

namespace DynamoKv.Web.UI.Course.Lessons;

/// <summary>
/// The run in which every step of a lesson is solved as written. Moving forward simulates only the new steps.
/// </summary>
internal sealed class LessonReferenceRun(Lesson lesson) : IDisposable
{
    /// <summary>The state at the start of each step played so far, followed by the current state.</summary>
    private readonly List<(PlaybackPosition Position, (int All, int Planned) Actions)> _boundaries = [];

    /// <summary>True if the run contains a student's moves, or part of a step whose action was rejected.</summary>
    private bool _isOffScript;

    public Lesson Lesson => lesson;

    public LessonPlayer Player { get; private set; } = new(lesson);

    /// <summary>Returns where a step starts. The player must have reached the step.</summary>
    public PlaybackPosition GetStart(int step) => _boundaries[step].Position;

    public (int All, int Planned) CountActionsBefore(int step) => _boundaries[step].Actions;

    /// <summary>Plays a student's moves from the start of their task. Returns false if they no longer fit.</summary>
    public bool TryRepeat(LessonStepAnswer.Moves moves)
    {
        _isOffScript = true;
        string? problem = null;
        return (UserFacingErrors.Capture(() => problem = LessonTaskReplay.Repeat(Player.Run, moves)) ?? problem) is null;
    }

    /// <summary>Moves the player to the start of a step, which is also the end of the previous step.</summary>
    public void MoveTo(int step)
    {
        if (_isOffScript || (step < _boundaries.Count && _boundaries[step] != _boundaries[^1]))
        {
            _isOffScript = false;
            Player.Dispose();
            Player = new LessonPlayer(lesson);
            _boundaries.Clear();
        }

        while (_boundaries.Count <= step)
        {
            if (_boundaries.Count > 0)
            {
                _isOffScript = true;
                Player.Play(lesson.Steps[_boundaries.Count - 1]);
                _isOffScript = false;
            }

            var run = Player.Run;
            _boundaries.Add((new PlaybackPosition(Player.Head, run.Now), (run.Interventions.Count, run.ProcessedManualActionCount)));
        }
    }

    public void Dispose() => Player.Dispose();
}
