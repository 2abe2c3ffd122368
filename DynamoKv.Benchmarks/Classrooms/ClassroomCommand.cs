// Measures update latency and server load for a classroom with many students.
using System.Diagnostics;
using System.Text.Json;
using DynamoKv.Benchmarks.Classrooms.Hall;
using DynamoKv.Web.Sessions.Contracts;
using DynamoKv.Web.Sessions.Registry;
using DynamoKv.Web.UI.Classrooms;
using DynamoKv.Web.UI.Classrooms.Model;
using DynamoKv.Web.UI.Player.Runs;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Benchmarks.Classrooms;

/// <summary>
/// Implements "classroom --followers 40", which connects real Blazor circuits to a class on a real server. The teacher
/// first steps through the run and then plays it. The command fails if a student never connects or misses a step.
/// Without that option, <see cref="HallCommand"/> measures a whole lecture.
/// </summary>
internal static class ClassroomCommand
{
    private const int StepCount = 60;
    private static readonly TimeSpan StepInterval = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan FrameInterval = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan PlaybackDuration = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan ConnectTimeout = TimeSpan.FromMinutes(2);

    public static async Task<int> RunAsync(string[] arguments)
    {
        if (!arguments.Contains("--followers"))
        {
            return await HallCommand.RunAsync(arguments[1..], Console.Out, Console.Error);
        }

        if (arguments is not [_, "--followers", var text] || !int.TryParse(text, CultureInfo.InvariantCulture, out var followers) || followers is < 1 or > 150)
        {
            Console.Error.WriteLine("Usage: classroom --followers <n>, where n is the number of students (1 to 150).");
            return 2;
        }

        return await BenchmarkServer.RunAsync(app => MeasureAsync(app, followers));
    }

    private static async Task<int> MeasureAsync(WebApplication app, int followers)
    {
        var lesson = new BenchmarkClassroom(app.Services, followers + 1);
        var server = app.Urls.First().TrimEnd('/');
        lesson.Seek(20);
        await using var first = HeadlessBrowserGroup.Start(server, lesson.Path, lesson.SerializeMemberships(lesson.Members[..1]));
        await first.WaitForEventAsync(20, 1, ConnectTimeout); // Warms up assembly loading and the JIT.
        var before = BenchmarkServer.GetHeapBytes();
        await using var all = HeadlessBrowserGroup.Start(server, lesson.Path, lesson.SerializeMemberships(lesson.Members[1..]));
        await all.WaitForEventAsync(20, followers, ConnectTimeout);
        var after = BenchmarkServer.GetHeapBytes();
        Console.WriteLine(
            string.Create(
                CultureInfo.InvariantCulture,
                $"{followers} students in one class: {(after - before) / 1048576.0 / followers:0.00} MiB of server heap per student"));

        var stepped = new Dictionary<long, long>();
        var time = BenchmarkServer.GetCpuTime();
        for (var step = 0; step < StepCount; step++)
        {
            var number = 30 + (step * 7);
            stepped[number] = Stopwatch.GetTimestamp();
            lesson.Seek(number);
            await Task.Delay(StepInterval);
        }

        await Task.Delay(StepInterval);
        var isComplete = LagReport.Print(
            "the teacher advances the run by two steps per second", all.GetLags(stepped), StepCount * followers,
            BenchmarkServer.GetCpuTime() - time, StepCount * StepInterval);
        all.ClearDisplayedEvents();
        time = BenchmarkServer.GetCpuTime();
        var played = await lesson.PlayAsync(FrameInterval, PlaybackDuration);
        await Task.Delay(StepInterval);
        LagReport.Print("the teacher plays the run in real time", all.GetLags(played), 0, BenchmarkServer.GetCpuTime() - time, PlaybackDuration);
        return isComplete ? 0 : 1;
    }
}

/// <summary>A classroom in which the benchmark acts as the teacher.</summary>
internal sealed class BenchmarkClassroom
{
    private readonly IClusterSession _session;

    public BenchmarkClassroom(IServiceProvider services, int followers)
    {
        Classroom = services.GetRequiredService<ClassroomRegistry>().Start() ?? throw new InvalidOperationException("The server could not create a class.");
        Members = [.. Enumerable.Range(0, followers).Select(_ => ClassroomRegistry.GenerateId())];
        foreach (var (member, index) in Members.Select((member, index) => (member, index)))
        {
            Classroom.Apply(classroom => classroom.Join(ClassSecret.Hash(member), $"Follower {index + 1}"));
        }

        _session = Classroom.Runs.StartTeacherRun(() => services.GetRequiredService<IRunRegistry>().CreateDemo(null));
        _session.Controls!.AdvanceTo(_session.Now + TimeSpan.FromSeconds(60));
        Classroom.TakeControl(this);
    }

    public Classroom Classroom { get; }

    public string[] Members { get; }

    /// <summary>The URL path at which students join the classroom.</summary>
    public string Path => $"/class/{Classroom.Code.Text}";

    /// <summary>Serializes the membership record that each member's browser keeps in local storage.</summary>
    public string[] SerializeMemberships(IEnumerable<string> members) => [.. members.Select(member => JsonSerializer.Serialize(new ClassMembership(Classroom.Code.Text, member)))];

    /// <summary>Moves the teacher's view to the specified event.</summary>
    public void Seek(long number) => Classroom.UpdateCursor(this, new TeacherCursor(_session.Name, number) { Now = _session.SnapshotAt(number).Now, Views = "ring,flow" });

    /// <summary>Plays the run in real time and returns the timestamp at which each event was first shown.</summary>
    public async Task<Dictionary<long, long>> PlayAsync(TimeSpan frame, TimeSpan duration)
    {
        _session.Controls!.SetSpeed(1);
        using var viewer = new RunViewer(_session, TimeProvider.System);
        var shown = new Dictionary<long, long>();
        using var timer = new PeriodicTimer(frame);
        for (var startedAt = Stopwatch.GetTimestamp(); Stopwatch.GetElapsedTime(startedAt) < duration && await timer.WaitForNextTickAsync();)
        {
            viewer.Advance();
            var state = viewer.State;
            shown.TryAdd(state.Cursor, Stopwatch.GetTimestamp());
            Classroom.UpdateCursor(this, new TeacherCursor(_session.Name, state.Cursor) { IsPlaying = true, IsFollowing = true, Now = state.Now, Speed = 1, Views = "ring,flow" });
        }

        return shown;
    }
}
