using System.Reflection;
using Bunit;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Web.Sessions.Access;
using DynamoKv.Web.Sessions.Registry;
using DynamoKv.Web.UI.Layout;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.UI.Course.Classes;

/// <summary>Tests that the pages hide other students' runs while a class is open.</summary>
public sealed class PrivateRunPageTests : ClassroomPageTestBase
{
    private const string SecretNode = "secret-node";

    [Fact]
    public void No_component_can_bypass_the_filter()
    {
        const BindingFlags All = BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic;
        var injected = typeof(Routes).Assembly.GetTypes().SelectMany(type => type.GetProperties(All))
            .Where(property => property.IsDefined(typeof(InjectAttribute))).ToArray();

        Assert.Contains(injected, property => property.PropertyType == typeof(AuthorizedRunRegistry));
        Assert.DoesNotContain(injected, property => property.PropertyType == typeof(IRunRegistry));
    }

    [Slow]
    [Theory]
    [InlineData("/lab/run-2?v=ring")]
    [InlineData("/lab/main?b=run-2&v=ring")]
    [InlineData("/cluster?run=run-2")]
    [InlineData("/?run=run-2")]
    public void A_page_that_shows_another_students_run_drops_it_when_a_class_starts(string address)
    {
        Solve();
        var page = Open(address);
        page.WaitForAssertion(() => Assert.Contains(SecretNode, page.Markup, StringComparison.Ordinal));

        Classrooms.Start();
        Harness.Time.Advance(TimeSpan.FromSeconds(1));
        page.WaitForAssertion(() => Assert.DoesNotContain(SecretNode, page.Markup, StringComparison.Ordinal));
        Harness.Time.Advance(TimeSpan.FromSeconds(1));

        page.WaitForAssertion(() => Assert.DoesNotContain("now private", page.Markup, StringComparison.Ordinal));
        Assert.DoesNotContain(SecretNode, page.Markup, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(true, 2)]
    [InlineData(false, 1)]
    public void Only_the_teacher_finds_another_students_run_in_the_list(bool isTeacher, int rows)
    {
        Solve();
        var classroom = Classrooms.Start()!;
        SetUpBrowserIdentity(isTeacher ? classroom.TeacherKey : null, null, classroom);

        Assert.Equal(rows, Open("/runs").WaitForElements("[data-run]").Count);
    }

    [Fact]
    public void The_teacher_shares_a_run_on_the_Runs_page_and_stops_sharing_it()
    {
        Solve();
        var classroom = Classrooms.Start()!;
        SetUpBrowserIdentity(classroom.TeacherKey, null, classroom);
        var (page, run) = (Open("/runs"), Harness.Runs.All[^1]);

        page.WaitForElement("[aria-label^='Share with students']").Click();
        page.WaitForAssertion(() => Assert.True(run.Privacy.IsPublic));

        page.WaitForElement("[aria-label^='Stop sharing']").Click();
        page.WaitForAssertion(() => Assert.False(run.Privacy.IsPublic));
    }

    [Slow]
    [Theory]
    [InlineData("/lessons/n-r-w", ".lesson-pane")]
    [InlineData("/challenges/stale-read", ".lesson-timeline")]
    public void The_run_of_a_lesson_or_challenge_belongs_to_its_browser(string address, string content)
    {
        Open(address).WaitForElement(content);

        Assert.True(BunitContext.Services.GetRequiredService<RunOwner>().Owns(Harness.Runs.All[^1].Privacy));
    }

    private void Solve()
    {
        var file = ScenarioReader.Require(
            $"dynamokv: 1\nname: homework\nuntil: 50s\ncluster: {{ nodes: [A, B, {SecretNode}] }}\n");
        Harness.Runs.Create(file, null).Controls!
            .AdvanceTo(Instant.After(TimeSpan.FromSeconds(2)), TestContext.Current.CancellationToken);
    }
}
