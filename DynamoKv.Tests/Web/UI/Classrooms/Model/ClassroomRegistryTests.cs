// Tests the registry of all classrooms on a server.
using DynamoKv.Tests.Sessions;
using DynamoKv.Web.UI.Classrooms.Model;

namespace DynamoKv.Tests.UI.Classrooms.Model;

public sealed class ClassroomRegistryTests : IDisposable
{
    private readonly SessionTestHarness _harness = new();

    public void Dispose() => _harness.Dispose();

    [Fact]
    public void A_class_can_be_found_by_its_code_until_it_ends()
    {
        using var classrooms = CreateRegistry(new ClassLimits());
        var classroom = classrooms.Start()!;
        Assert.Same(classroom, classrooms.Find(classroom.Code));
        Assert.False(classrooms.HasEnded(classroom.Code));

        classrooms.End(classroom);

        Assert.Null(classrooms.Find(classroom.Code));
        Assert.True(classrooms.HasEnded(classroom.Code));
        Assert.True(classroom.State.HasEnded);
    }

    [Fact]
    [Limit("DynamoKv:Limits:MaxClasses")]
    public void A_server_at_its_class_limit_rejects_new_classes()
    {
        using var classrooms = CreateRegistry(new ClassLimits { MaxClasses = 2 });
        var first = classrooms.Start()!;
        Assert.NotNull(classrooms.Start());
        Assert.Null(classrooms.Start());
        classrooms.End(first);
        Assert.NotNull(classrooms.Start());
    }

    [Fact]
    [Limit("DynamoKv:Limits:ClassIdleMinutes")]
    public void An_idle_class_continues_but_does_not_count_toward_the_class_limit()
    {
        using var classrooms = CreateRegistry(new ClassLimits { MaxClasses = 2 });
        var (idle, active) = (classrooms.Start()!, classrooms.Start()!);
        for (var minutes = 0; minutes < 80; minutes += 10)
        {
            active.RecordAccess();
            _harness.Time.Advance(TimeSpan.FromMinutes(10));
        }

        Assert.NotNull(classrooms.Start());
        Assert.Null(classrooms.Start());
        Assert.Same(idle, classrooms.Find(idle.Code));
        Assert.Equal(ClassroomError.None, idle.Apply(now => now.Join("id", "Ann")));
    }

    [Fact]
    public void Class_codes_are_unique_and_are_not_reused_after_a_class_ends()
    {
        ulong[] randomValues = [5, 5, 6, 5, 6, 7];
        var drawn = 0;
        using var classrooms = CreateRegistry(new ClassLimits(), () => randomValues[drawn++]);
        var (first, second) = (classrooms.Start()!, classrooms.Start()!);
        classrooms.End(first);
        var third = classrooms.Start()!;
        Assert.Equal([ClassroomCode.FromNumber(5), ClassroomCode.FromNumber(6), ClassroomCode.FromNumber(7)], [first.Code, second.Code, third.Code]);
    }

    [Fact]
    public void Teacher_access_requires_the_key_of_that_class()
    {
        using var classrooms = CreateRegistry(new ClassLimits());
        var (mine, theirs) = (classrooms.Start()!, classrooms.Start()!);
        Assert.True(mine.IsTeacherKey(mine.TeacherKey));
        Assert.False(mine.IsTeacherKey(theirs.TeacherKey));
        Assert.False(mine.IsTeacherKey(null));
        Assert.False(mine.IsTeacherKey(""));
    }

    [Fact]
    public void Only_the_most_recent_teacher_page_to_take_control_moves_the_cursor()
    {
        using var classrooms = CreateRegistry(new ClassLimits());
        var classroom = classrooms.Start()!;
        object old = new(), fresh = new();
        classroom.TakeControl(old);
        classroom.UpdateCursor(old, new TeacherCursor("main", 1));
        classroom.TakeControl(fresh);
        classroom.UpdateCursor(old, new TeacherCursor("main", 2));
        Assert.Equal(1, classroom.State.Cursor!.EventNumber);
        classroom.UpdateCursor(fresh, new TeacherCursor("main", 3));
        Assert.Equal(3, classroom.State.Cursor!.EventNumber);
        Assert.False(classroom.HasControl(old));
    }

    [Fact]
    public async Task Concurrent_answers_are_all_counted()
    {
        using var classrooms = CreateRegistry(new ClassLimits());
        var classroom = classrooms.Start()!;
        classroom.Apply(now => now.OpenPrediction(ClassStateHelpers.SamplePrediction));
        await Task.WhenAll(Enumerable.Range(0, 40).Select(number => Task.Run(() =>
        {
            classroom.Apply(now => now.Join($"id-{number}", "Ann"));
            classroom.Apply(now => now.RecordAnswer($"id-{number}", number % 3));
        })));
        Assert.Equal(40, classroom.State.CurrentPrediction!.Answers.Count);
        Assert.Equal([14, 13, 13], classroom.State.CurrentPrediction.CountAnswersByOption());
    }

    private ClassroomRegistry CreateRegistry(ClassLimits limits, Func<ulong>? nextRandom = null) => new(limits, _harness.Runs, _harness.Time, nextRandom);
}
