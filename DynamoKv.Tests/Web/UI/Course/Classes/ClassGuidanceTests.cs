// Tests the features that guide a class: the teacher's next-step button, the projector view and the reminder shown on
// other pages.
using Bunit;
using DynamoKv.Tests.UI.Classrooms.Model;
using DynamoKv.Web.UI.Classrooms;
using DynamoKv.Web.UI.Classrooms.Model;
using DynamoKv.Web.UI.Course.Classes;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.UI.Course.Classes;

public sealed class ClassGuidanceTests : ClassroomPageTestBase
{
    [Fact]
    public void A_revealed_prediction_disappears_from_the_projector_view_after_a_delay()
    {
        var classroom = StartClassWithPrediction();
        var page = Open($"/class/{classroom.Code}/projector");
        classroom.Apply(now => now.ClosePrediction());
        classroom.Apply(now => now.RevealPrediction());
        Harness.Time.Advance(TimeSpan.FromMilliseconds(200));
        page.WaitForElement(".bet-row");

        Harness.Time.Advance(TimeSpan.FromSeconds(46));

        page.WaitForAssertion(() => Assert.Empty(page.FindAll(".wall-bet")));
    }

    [Fact]
    public void The_projector_view_shows_how_to_join_until_a_run_is_presented()
    {
        var classroom = Classrooms.Start()!;
        var page = Open($"/class/{classroom.Code}/projector");
        Assert.Equal(classroom.Code.DisplayText, page.WaitForElement(".wall-door-code").TextContent);
        Assert.Contains("/class", page.Find(".wall-door").TextContent, StringComparison.Ordinal);

        classroom.TakeControl(this);
        classroom.UpdateCursor(this, new TeacherCursor("main", 30) { Views = "ring" });
        Harness.Time.Advance(TimeSpan.FromMilliseconds(200));

        page.WaitForElement(".wall-caption");
        Assert.Empty(page.FindAll(".wall-door"));
        Assert.Contains(classroom.Code.DisplayText, page.Find(".wall-code").TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public void The_projector_view_shows_a_qr_code_for_joining_before_and_during_a_presentation()
    {
        var classroom = Classrooms.Start()!;
        var expected = RenderQrCodePath($"http://192.0.2.7:8080/class/{classroom.Code}");
        var page = Open($"http://192.0.2.7:8080/class/{classroom.Code}/projector");
        Assert.Equal(expected, page.WaitForElement(".wall-door-scan .scan-code path").GetAttribute("d"));

        classroom.TakeControl(this);
        classroom.UpdateCursor(this, new TeacherCursor("main", 30) { Views = "ring" });
        Harness.Time.Advance(TimeSpan.FromMilliseconds(200));

        Assert.Equal(expected, page.WaitForElement(".wall-head .scan-code path").GetAttribute("d"));
    }

    [Fact]
    public void The_projector_view_has_no_qr_code_on_localhost()
    {
        var classroom = Classrooms.Start()!;
        var page = Open($"http://localhost/class/{classroom.Code}/projector");
        page.WaitForElement(".wall-door-code");
        Assert.Empty(page.FindAll(".scan-code"));
    }

    [Fact]
    public void Other_pages_link_back_to_the_class()
    {
        var classroom = StartClassWithPrediction();
        SetUpBrowserIdentity(null, "id-1", classroom);
        var page = Open($"/class/{classroom.Code}");
        page.WaitForElement(".student");
        Assert.Empty(page.FindAll(".class-reminder"));
        var navigation = BunitContext.Services.GetRequiredService<NavigationManager>();
        foreach (var path in new[] { "/help", "/lab/main" })
        {
            navigation.NavigateTo(path);
            Harness.Time.Advance(TimeSpan.FromMilliseconds(200));
            Assert.Equal($"class/{classroom.Code}", page.WaitForElement(".class-reminder a").GetAttribute("href"));
        }
    }

    [Fact]
    public void The_explore_button_appears_only_when_the_teacher_allows_exploring()
    {
        var classroom = StartClassWithPrediction();
        SetUpBrowserIdentity(null, "id-1", classroom);
        var page = Open($"/class/{classroom.Code}");
        page.WaitForElement(".student");
        Assert.DoesNotContain(ClassroomText.Explore, page.Markup, StringComparison.Ordinal);

        classroom.Apply(now => now.SetExplorationAllowed(true));
        Harness.Time.Advance(TimeSpan.FromMilliseconds(200));

        page.WaitForAssertion(() => Assert.Contains(ClassroomText.Explore, page.Find(".student-acts").TextContent, StringComparison.Ordinal));
    }

    [Slow]
    [Fact]
    public void A_returning_teacher_sees_the_current_subject_selected()
    {
        var classroom = StartClassWithPrediction();
        var subject = BunitContext.Services.GetRequiredService<ClassSubjectCatalog>().GetAll()[3];
        classroom.Apply(now => now.StartSubject(subject.Id, subject.Title, subject.Steps));
        SetUpBrowserIdentity(classroom.TeacherKey, null, classroom);

        var page = Open("/class/teach");

        page.WaitForAssertion(
            () => Assert.Equal(subject.Title, page.Find(".subject-acts input").GetAttribute("value")));
    }

    [Fact]
    public void The_next_step_button_opens_closes_and_reveals_each_prediction()
    {
        var classroom = Classrooms.Start()!;
        PredictionDefinition[] ready = [ClassStateHelpers.SamplePrediction, ClassStateHelpers.SamplePrediction with { Question = "And then?" }];
        var controls =
            BunitContext.Render<PredictionControls>(
                with =>
                    with.Add(it => it.Class, classroom.State)
                        .Add(it => it.Presets, ready)
                        .Add(it => it.ApplyChange, classroom.Apply));
        (string, PredictionState)[] steps =
        [
            (ClassroomText.AskNext, PredictionState.Open), (ClassroomText.CloseVoting, PredictionState.Closed),
            (ClassroomText.RevealAnswer, PredictionState.Revealed), (ClassroomText.AskNext, PredictionState.Open),
        ];
        foreach (var (button, state) in steps)
        {
            controls.FindAll("button").Single(one => one.TextContent == button).Click();
            controls.Render(with => with.Add(it => it.Class, classroom.State));
            Assert.Equal(state, classroom.State.CurrentPrediction!.State);
        }

        Assert.Equal(["Which node will answer?", "And then?"], classroom.State.Predictions.Select(bet => bet.Definition.Question));
    }

    [Fact]
    public async Task The_teacher_can_call_back_a_student_from_another_page()
    {
        var classroom = StartClassWithPrediction();
        classroom.Apply(now => now.SetExplorationAllowed(true));
        SetUpBrowserIdentity(null, "id-1", classroom);
        await BunitContext.Services.GetRequiredService<ClassMemberships>().LoadAsync();
        BunitContext.Services.GetRequiredService<NavigationManager>().NavigateTo("/help");
        var reminder = BunitContext.Render<ClassReminder>();
        Harness.Time.Advance(TimeSpan.FromMilliseconds(200));
        reminder.WaitForAssertion(
            () =>
                Assert.Contains(
                    TextTemplate.Format(ClassroomText.Reminder, classroom.Code.DisplayText, StudentName),
                    reminder.Markup, StringComparison.Ordinal));

        classroom.Apply(now => now.SetExplorationAllowed(false));
        Harness.Time.Advance(TimeSpan.FromMilliseconds(200));

        reminder.WaitForAssertion(() => Assert.EndsWith($"/class/{classroom.Code}", BunitContext.Services.GetRequiredService<NavigationManager>().Uri, StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_student_who_leaves_repeatedly_can_be_called_back_each_time()
    {
        var classroom = StartClassWithPrediction();
        SetUpBrowserIdentity(null, "id-1", classroom);
        await BunitContext.Services.GetRequiredService<ClassMemberships>().LoadAsync();
        var navigation = BunitContext.Services.GetRequiredService<NavigationManager>();
        var reminder = BunitContext.Render<ClassReminder>();
        IRenderedComponent<TeacherPanel> RenderTeacherPanel() =>
            BunitContext.Render<TeacherPanel>(
                with =>
                    with.Add(it => it.Classroom, classroom)
                        .Add(it => it.State, classroom.State)
                        .Add(it => it.ApplyChange, classroom.Apply));
        foreach (var path in new[] { "/lessons", "/lab/run-2?class=" + classroom.Code })
        {
            navigation.NavigateTo(path);
            Harness.Time.Advance(TimeSpan.FromMilliseconds(200));
            reminder.WaitForAssertion(() => Assert.Equal(1, classroom.AwayStudentCount));
            var panel = RenderTeacherPanel();
            Assert.Contains(TextTemplate.Format(ClassroomText.StudentsOnOtherPages, 1, 1), panel.Markup, StringComparison.Ordinal);
            Assert.DoesNotContain(ClassroomText.IsNotReleased, panel.Markup, StringComparison.Ordinal);

            await panel.InteractAsync(it => it.FindAll("button").Single(button => button.TextContent == ClassroomText.Recall).Click());
            Harness.Time.Advance(TimeSpan.FromMilliseconds(200));

            reminder.WaitForAssertion(() => Assert.EndsWith($"/class/{classroom.Code}", navigation.Uri, StringComparison.Ordinal));
            Harness.Time.Advance(TimeSpan.FromMilliseconds(200));
            reminder.WaitForAssertion(() => Assert.Equal(0, classroom.AwayStudentCount));
        }

        Assert.Contains(ClassroomText.IsNotReleased, RenderTeacherPanel().Markup, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_class_reminder_disappears_when_the_class_ends()
    {
        var classroom = StartClassWithPrediction();
        SetUpBrowserIdentity(null, "id-1", classroom);
        await BunitContext.Services.GetRequiredService<ClassMemberships>().LoadAsync();
        BunitContext.Services.GetRequiredService<NavigationManager>().NavigateTo("/help");
        var reminder = BunitContext.Render<ClassReminder>();
        Harness.Time.Advance(TimeSpan.FromMilliseconds(200));
        reminder.WaitForAssertion(() => Assert.NotEmpty(reminder.FindAll(".class-reminder")));

        Classrooms.End(classroom);
        Harness.Time.Advance(TimeSpan.FromMilliseconds(200));

        reminder.WaitForAssertion(() => Assert.Empty(reminder.FindAll(".class-reminder")));
    }

    [Fact]
    public void A_second_teacher_page_can_take_control_after_the_first_releases_it()
    {
        var (classroom, first, second) = (StartClassWithPrediction(), new object(), new object());
        classroom.TakeControl(first);
        Assert.False(classroom.TryTakeControl(second));
        classroom.ReleaseControl(second);
        Assert.True(classroom.HasControl(first));
        classroom.ReleaseControl(first);
        Assert.True(classroom.TryTakeControl(second));
    }

    [Fact]
    public async Task The_class_start_page_reminds_a_member_of_an_open_prediction()
    {
        var classroom = StartClassWithPrediction();
        classroom.Apply(now => now.OpenPrediction(new PredictionDefinition("Which node?", ["A", "B"], 0)));
        SetUpBrowserIdentity(null, "id-1", classroom);
        await BunitContext.Services.GetRequiredService<ClassMemberships>().LoadAsync();
        BunitContext.Services.GetRequiredService<NavigationManager>().NavigateTo("/class");
        var reminder = BunitContext.Render<ClassReminder>();
        Harness.Time.Advance(TimeSpan.FromMilliseconds(200));
        reminder.WaitForAssertion(() => Assert.Contains(ClassroomText.VotingReminder, reminder.Markup, StringComparison.Ordinal));
    }

    [Fact]
    public void The_qr_code_is_well_formed_and_depends_on_the_url()
    {
        var squares = RenderQrCodePath("http://192.0.2.7:8080/class/123456");

        // Check the top edge of the QR code's first finder pattern, which follows a four-module margin.
        Assert.All(Enumerable.Range(4, 7), corner => Assert.Contains($"M{corner} 4h1v1h-1z", squares, StringComparison.Ordinal));
        Assert.DoesNotContain("M3 4h", squares, StringComparison.Ordinal);
        Assert.NotEqual(squares, RenderQrCodePath("http://192.0.2.7:8080/class/654321"));
    }

    private string RenderQrCodePath(string address) =>
        BunitContext.Render<QrCodeImage>(with => with.Add(it => it.Url, address)).Find("path").GetAttribute("d")!;
}
