using Bunit;
using DynamoKv.Web.Sessions.Access;
using DynamoKv.Web.Sessions.Hosting;
using DynamoKv.Web.Sessions.Simulation;
using DynamoKv.Web.UI.Classrooms;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.UI.Course.Classes;

/// <summary>Tests what the pages allow on a server that runs with --class.</summary>
public sealed class ClassVisitorTests : ClassroomPageTestBase
{
    private const string Password = "sixteen characters";

    private AuthorizedRunRegistry Registry => BunitContext.Services.GetRequiredService<AuthorizedRunRegistry>();

    public override async ValueTask InitializeAsync()
    {
        await base.InitializeAsync();
        BunitContext.Services.AddScoped<IVisitorAccessor, ClassVisitor>()
            .AddSingleton(new HostingMode(AllowsRemoteClients: true) { HasOwnClass = true })
            .AddSingleton(new TeacherPassword(Password));
        Classrooms.Start();
    }

    [Fact]
    public void A_student_can_only_read_the_shared_runs()
    {
        var run = (SimulationSession)Harness.Runs.Create(null);
        run.SetPrivacy(RunPrivacy.Public);

        var delete = Open("/runs").WaitForElement($"[data-run={run.Name}] [aria-label^=Delete]");

        Assert.True(delete.HasAttribute("disabled"));
        Assert.Contains("teacher", delete.GetAttribute("title"), StringComparison.Ordinal);
        Assert.Throws<ScopeMissingException>(() => Registry.Close(run.Name));
        Assert.Throws<ScopeMissingException>(() => Registry.Open(archiveId: 1));
        Assert.Throws<ScopeMissingException>(() => Registry.DeleteStored(archiveId: 1));
        Assert.Throws<ScopeMissingException>(() => Registry.Main.Controls!.Pause());
    }

    [Theory]
    [InlineData("/", ".tour")]
    [SlowData("/lessons/n-r-w", ".lesson-pane")]
    [SlowData("/challenges/stale-read", ".lesson-timeline")]
    public void A_student_controls_the_run_that_a_page_creates(string address, string content)
    {
        Open(address).WaitForElement(content);

        Assert.NotEqual("main", Registry.All[^1].Name);
        Assert.Equal(SessionRestrictions.None, Registry.All[^1].Restrictions);
    }

    [Slow]
    [Fact]
    public async Task The_teacher_password_gives_control_of_the_shared_runs()
    {
        var run = Harness.Runs.Create(null);
        var page = Open("/class/teach");
        page.WaitForElement("input[type=password]");

        await page.InteractAsync(it => it.Find("input[type=password]").Change(Password));
        await page.InteractAsync(it => it.Find("[aria-labelledby=start-title] form").Submit());
        page.WaitForElement(".room-code");
        Registry.Close(run.Name);

        Assert.Null(Harness.Runs.Find(run.Name));
    }

    [Fact]
    public async Task Between_classes_every_tab_remembers_the_password_until_the_teacher_signs_out()
    {
        Classrooms.End(Classrooms.All[0]);
        var storage = BunitContext.JSInterop.SetupModule("./js/class.js");
        storage.Mode = JSRuntimeMode.Loose;
        var memberships = BunitContext.Services.GetRequiredService<ClassMemberships>();
        await memberships.LoadAsync();
        Assert.False(await memberships.TrySignInAsync("wrong"));
        Assert.True(await memberships.TrySignInAsync(Password));
        var kept = Assert.Single(storage.Invocations["keep"]).Arguments;
        storage.Setup<string?>("read", kept[0]).SetResult((string?)kept[1]);

        await using var otherTab = BunitContext.Services.CreateAsyncScope();
        var access = otherTab.ServiceProvider.GetRequiredService<LessonAccess>();
        await access.RefreshAsync();
        Assert.Null(access.GetChangeDenialReason());
        Assert.True(access.SeesAllRuns());

        await memberships.SignOutAsync();

        Assert.Equal(ClassAccessText.NeedsPassword, access.GetChangeDenialReason());
        Assert.False(access.SeesAllRuns());
    }

    [Fact]
    public void A_sign_in_expires()
    {
        var time = new ManualTimeProvider();
        var signIns = new TeacherSignIns(new TeacherPassword(Password), time);
        var ticket = signIns.TrySignIn(Password)!;
        Assert.True(signIns.IsValid(ticket));

        time.Advance(TeacherSignIns.Lifetime);

        Assert.False(signIns.IsValid(ticket));
    }

    [Slow]
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Ending_the_class_closes_the_runs_of_every_browser_but_the_teachers(bool isTeacher)
    {
        var run = Registry.Create(null);
        if (isTeacher)
        {
            var page = Open("/class/teach");
            page.WaitForElement("input[type=password]");
            await page.InteractAsync(it => it.Find("input[type=password]").Change(Password));
            await page.InteractAsync(it => it.Find("[aria-labelledby=start-title] form").Submit());
            page.WaitForElement(".room-code");
        }

        Classrooms.End(Classrooms.All[0]);

        Assert.Equal(isTeacher, Harness.Runs.Find(run.Name) is not null);
    }
}
