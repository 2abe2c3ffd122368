using Bunit;
using DynamoKv.Web.Sessions.Hosting;
using DynamoKv.Web.UI.Classrooms.Model;
using DynamoKv.Web.UI.Course.Homework;
using DynamoKv.Web.UI.Course.Links;
using DynamoKv.Web.UI.Course.Teach;
using DynamoKv.Web.UI.Layout;
using DynamoKv.Web.UI.Shared;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Forms;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.UI.Course.Classes;

/// <summary>Tests the teacher's page, and the way to it from the students' address.</summary>
public sealed class TeachPageTests : ClassroomPageTestBase
{
    private string Address => BunitContext.Services.GetRequiredService<NavigationManager>().Uri;

    [Slow]
    [Theory]
    [InlineData(false, true)]
    [InlineData(true, false)]
    public void The_step_about_the_address_appears_only_on_a_local_server(bool isReachable, bool hasStep)
    {
        BunitContext.Services.AddSingleton(new HostingMode(isReachable));
        SetUpBrowserIdentity(null, null);

        var page = Open("/class/teach");

        Assert.Equal(hasStep, page.WaitForElements(".teach-step h3").Any(step => step.TextContent == TeachText.Reach));
        Assert.Equal(
            ["60 slides · 11 votes", "47 slides · 7 votes"],
            page.FindAll(".lecture-card p").Select(facts => facts.TextContent));
    }

    [Fact]
    public void The_static_site_offers_lectures_and_homework_but_no_class()
    {
        BunitContext.Services.AddSingleton(new HostingMode(false) { HasServer = false });
        SetUpBrowserIdentity(null, null);

        var titles = Open("/class/teach").WaitForElements(".teach h2").Select(title => title.TextContent);

        Assert.Equal([TeachText.LectureTitle, TeachText.HomeworkTitle], titles);
    }

    [Fact]
    public void A_student_who_opens_the_class_address_gets_the_form_to_join()
    {
        SetUpBrowserIdentity(null, null, Classrooms.Start());

        Open("/class").WaitForElement(".code-form");

        Assert.EndsWith("/class", Address, StringComparison.Ordinal);
    }

    [Slow]
    [Fact]
    public void A_teacher_who_opens_the_class_address_continues_the_class()
    {
        var classroom = Classrooms.Start()!;
        SetUpBrowserIdentity(classroom.TeacherKey, null, classroom);

        Open("/class").WaitForElement(".room-code");

        Assert.EndsWith("/class/teach", Address, StringComparison.Ordinal);
    }

    [Slow]
    [Fact]
    public void The_teacher_of_an_open_class_can_reach_the_lessons_and_homework()
    {
        var classroom = Classrooms.Start()!;
        SetUpBrowserIdentity(classroom.TeacherKey, null, classroom);
        var page = Open("/class/teach");
        page.WaitForElement(".room-code");

        page.Interact(it => it.Find(".room header button").Click());

        Assert.Equal(
            [TeachText.LectureTitle, TeachText.HomeworkTitle], page.FindAll(".teach h2").Select(title => title.TextContent));
        page.Interact(it => it.Find(".open-class button").Click());
        Assert.Equal(classroom.Code.DisplayText, page.Find(".room-code").TextContent);
    }

    [Slow]
    [Fact]
    public void Names_stay_hidden_until_the_teacher_asks_for_them()
    {
        var classroom = StartClassWithPrediction();
        SetUpBrowserIdentity(classroom.TeacherKey, null, classroom);
        var page = Open("/class/teach");
        page.WaitForElement(".results");
        Assert.DoesNotContain(StudentName, page.Markup, StringComparison.Ordinal);
        Assert.Equal([TeachText.WholeClass, "Student 1"], ReadRowNames(page));

        page.Interact(it => it.Find(".results button").Click());

        Assert.Equal([TeachText.WholeClass, StudentName], ReadRowNames(page));
    }

    [Slow]
    [Fact]
    public void An_open_vote_shows_its_counts_but_not_its_answer()
    {
        var classroom = StartClassWithPrediction();
        classroom.Apply(now => now.RecordAnswer(MemberId, 1));
        SetUpBrowserIdentity(classroom.TeacherKey, null, classroom);

        var page = Open("/class/teach");

        Assert.Equal("1 of 1", page.WaitForElements(".bet-count")[1].TextContent);
        Assert.Empty(page.FindAll(".is-right, .is-wrong"));
        Assert.Equal("1 answered", page.FindAll(".whole-class td")[^1].TextContent);
        Assert.Equal(ClassroomText.CellAnswered, page.Find(".grid-cell").TextContent.Trim());
        Assert.StartsWith("0 of 0", page.Find(".total").TextContent, StringComparison.Ordinal);
    }

    [Slow]
    [Fact]
    public void A_new_class_offers_the_lecture()
    {
        var classroom = Classrooms.Start()!;
        SetUpBrowserIdentity(classroom.TeacherKey, null, classroom);

        var link = Open("/class/teach").WaitForElement(".subject-acts a");

        Assert.Equal(BundledLecture.Full.Url, link.GetAttribute("href"));
    }

    [Theory]
    [InlineData("quorums.yml", "quorums.yml")]
    [InlineData("Ann's $(quiz).yaml", @"'Ann'\''s $(quiz).yaml'")]
    [InlineData("--out.yaml", "./--out.yaml")]
    public void The_grading_command_names_the_open_assignment(string name, string argument)
    {
        var panel = BunitContext.Render<HomeworkPanel>();

        panel.FindComponent<InputFile>().UploadFiles(InputFileContent.CreateFromText(ExampleAssignment.Read(), name));
        panel.WaitForAssertion(
            () => Assert.Equal($"dynamokv grade {argument} submissions --out grades", ReadCommand()));

        panel.FindComponent<InputFile>().UploadFiles(InputFileContent.CreateFromText("items: 7", name));
        panel.WaitForAssertion(
            () => Assert.Contains(ExampleAssignment.FileName, ReadCommand(), StringComparison.Ordinal));

        string ReadCommand() => panel.FindComponent<CopyableCommand>().Instance.Command;
    }

    [Fact]
    public void A_vote_renders_only_the_row_of_its_student()
    {
        var classroom = StartClassWithPrediction();
        classroom.Apply(now => now.Join(ClassSecret.Hash("another secret"), "Noor"));
        var table = BunitContext.Render<ProgressGridTable>(
            parameters => parameters.Add(it => it.Grid, ProgressGrid.FromState(classroom.State)));

        classroom.Apply(now => now.RecordAnswer(MemberId, 1));
        table.Render(parameters => parameters.Add(it => it.Grid, ProgressGrid.FromState(classroom.State)));

        Assert.Equal([2, 1], table.FindComponents<Memoized>().Select(row => row.RenderCount));
        Assert.Single(table.FindAll(".is-answered"));
    }

    private static IEnumerable<string> ReadRowNames(IRenderedComponent<Routes> page) =>
        page.FindAll(".results tbody th").Select(name => name.TextContent.Trim());
}
