using System.Collections.Concurrent;
using System.Diagnostics;

namespace DynamoKv.Benchmarks.Classrooms.Hall;

/// <summary>Takes a teacher and a class through the phases of a lecture, and measures each phase.</summary>
internal sealed class HallLecture(HallServer server, HallOptions options) : IAsyncDisposable
{
    private const string FirstSlide = "11"; // The chapter on quorums, most of whose slides play a run.
    private const int SlideCount = 6;
    private const string QuestionSlide = "7";
    private const int MaxLearners = 100;
    private const int LessonSteps = 2;

    // Each of these starts with steps that need no answer.
    private static readonly string[] Lessons = ["the-ring", "n-r-w"];

    private readonly HallTeacher _teacher = new(server.Address);
    private readonly HallStudent[] _students =
        [.. Enumerable.Range(0, options.Students).Select(number => new HallStudent(server.Address, number))];

    private readonly ConcurrentQueue<TimeSpan> _delays = new();
    private readonly ConcurrentQueue<string> _turnedAway = new();
    private int _expectedVotes;
    private (long Timestamp, long Updates, TimeSpan CpuTime) _start;

    private IEnumerable<HallStudent> Present => _students.Where(student => student.Failure is null);

    /// <summary>Runs the selected phases. The class always arrives, because the other phases need it.</summary>
    public async IAsyncEnumerable<PhaseResult> RunAsync()
    {
        await _teacher.StartClassAsync();
        foreach (var phase in options.Phases.Append(HallPhase.Arrival).Distinct().Order())
        {
            _delays.Clear();
            _turnedAway.Clear();
            await RunPhaseAsync(phase);
            await ForEachAsync(Present, CheckConnectionAsync);
            var (cpuTime, memory) = server.ReadUsage();
            yield return new PhaseResult(
                phase, Stopwatch.GetElapsedTime(_start.Timestamp), [.. _turnedAway], CountLostVotes(), [.. _delays],
                CountUpdates() - _start.Updates, cpuTime - _start.CpuTime, memory);
        }
    }

    public async ValueTask DisposeAsync()
    {
        await _teacher.DisposeAsync();
        await Task.WhenAll(_students.Select(student => student.DisposeAsync().AsTask()));
    }

    private static Task CheckConnectionAsync(HallStudent student) =>
        student.Page.Error is { } error ? throw new InvalidOperationException(error) : Task.CompletedTask;

    private Task RunPhaseAsync(HallPhase phase) => phase switch
    {
        HallPhase.Arrival => ArriveAsync(),
        HallPhase.Slides => FollowSlidesAsync(),
        HallPhase.Vote => VoteAsync(),
        HallPhase.Lab => FollowLabAsync(),
        HallPhase.Reconnect => ReconnectAsync(),
        HallPhase.Lessons => TakeLessonsAsync(),
        _ => throw new ArgumentOutOfRangeException(nameof(phase), phase, "Unknown phase."),
    };

    private Task ArriveAsync()
    {
        StartMeasuring();
        return ForEachAsync(_students, async student =>
        {
            await Task.Delay(options.Scale(20) * student.Number / _students.Length);
            await TimeAsync(() => student.JoinAsync(_teacher.Code));
        });
    }

    /// <summary>The teacher presses Next every 2 s, but waits until a new slide has reached the whole class.</summary>
    private async Task FollowSlidesAsync()
    {
        var title = await OpenSlideAsync(FirstSlide);
        StartMeasuring();
        for (var shown = 0; shown < SlideCount;)
        {
            var (pressed, pause, previous) = (Stopwatch.GetTimestamp(), Task.Delay(options.Scale(2)), title);
            var next = _teacher.NextAsync();

            // The wait starts now, because a student's page can show the slide before the teacher's page does.
            var arrivals = Present.ToDictionary(student => student, student => student.Page.WaitForAsync(
                "the slide", node => HallTeacher.IsSlideTitle(node) && node.Text != previous));
            title = await next;
            if (title != previous)
            {
                shown++;
                await ForEachAsync(arrivals.Keys, async student =>
                    _delays.Enqueue(Stopwatch.GetElapsedTime(pressed, await arrivals[student])));
            }

            await pause;
        }
    }

    private async Task VoteAsync()
    {
        await OpenSlideAsync(QuestionSlide);
        StartMeasuring();
        _expectedVotes = Present.Count();
        await _teacher.NextAsync(); // Opens the vote.
        await ForEachAsync(Present, async student =>
        {
            await Task.Delay(options.Scale(5) * student.Number / _students.Length);
            await TimeAsync(student.VoteAsync);
        });
        await _teacher.NextAsync(); // Closes the vote.
    }

    private async Task FollowLabAsync()
    {
        await _teacher.PlayLabAsync();
        await ForEachAsync(
            Present, student => student.Page.WaitForAsync("the Lab", node => node.HasClass("student-place")));
        await Task.Delay(options.Scale(3)); // The pages report their sizes, and the JIT compiles the pictures.
        StartMeasuring();
        await Task.Delay(options.Scale(15));
    }

    private async Task ReconnectAsync()
    {
        await server.StartAsync();
        StartMeasuring();
        var returning = ForEachAsync(Present, student => TimeAsync(() => student.ReturnAsync(_teacher.Code)));
        await Task.WhenAll(_teacher.ReloadAsync(), returning);
    }

    private async Task TakeLessonsAsync()
    {
        await _teacher.ReleaseClassAsync();
        StartMeasuring();
        var (learners, interval) = (Present.Take(MaxLearners).ToList(), options.Scale(10));
        await ForEachAsync(learners, async student =>
        {
            await Task.Delay(interval * learners.IndexOf(student) / learners.Count);
            using var pace = new PeriodicTimer(interval);
            await student.OpenLessonAsync(Lessons[student.Number % Lessons.Length]);
            for (var step = 0; step < LessonSteps && await pace.WaitForNextTickAsync(); step++)
            {
                _delays.Enqueue(await student.TakeStepAsync());
            }
        });
    }

    private async Task<string> OpenSlideAsync(string slide)
    {
        var title = await _teacher.OpenSlideAsync(slide);
        await ForEachAsync(Present, student => student.Page.WaitForAsync(
            "the slide", node => HallTeacher.IsSlideTitle(node) && node.Text == title));
        return title;
    }

    /// <summary>Lets students act concurrently. A student whose action fails leaves the lecture.</summary>
    private Task ForEachAsync(IEnumerable<HallStudent> students, Func<HallStudent, Task> act) =>
        Task.WhenAll(students.Select(async student =>
        {
            try
            {
                await act(student);
            }
            catch (Exception error) when (HallStudent.IsPageFailure(error))
            {
                _turnedAway.Enqueue(student.Failure = error.Message);
            }
        }));

    private async Task TimeAsync(Func<Task> act)
    {
        var start = Stopwatch.GetTimestamp();
        await act();
        _delays.Enqueue(Stopwatch.GetElapsedTime(start));
    }

    private void StartMeasuring() => _start = (Stopwatch.GetTimestamp(), CountUpdates(), server.ReadUsage().CpuTime);

    private long CountUpdates() => _students.Sum(student => student.UpdateCount);

    /// <summary>A vote counts only if its page confirmed it and the archive still has it.</summary>
    private int CountLostVotes() =>
        _expectedVotes - Math.Min(_students.Count(student => student.HasVoted), server.CountStoredVotes());
}
