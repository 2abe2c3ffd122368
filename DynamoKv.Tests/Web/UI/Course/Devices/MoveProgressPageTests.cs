using Bunit;
using DynamoKv.Engine.Assignments;
using DynamoKv.Tests.UI.Course.Classes;
using DynamoKv.Tests.UI.Course.Homework;
using DynamoKv.Web.Sessions.Hosting;
using DynamoKv.Web.Sessions.Links;
using DynamoKv.Web.UI.Classrooms;
using DynamoKv.Web.UI.Classrooms.Model;
using DynamoKv.Web.UI.Course.Challenges;
using DynamoKv.Web.UI.Course.Devices;
using DynamoKv.Web.UI.Course.Homework;
using DynamoKv.Web.UI.Course.Lessons;
using DynamoKv.Web.UI.Layout;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.UI.Course.Devices;

/// <summary>Tests the page that creates and opens the link to another device.</summary>
public sealed class MoveProgressPageTests : ClassroomPageTestBase
{
    private const string Address = "/" + ProgressLink.PagePath;
    private const string RemoteSite = "http://192.0.2.7:8080";
    private const string Challenge = "stale-read";

    private NavigationManager Navigation => BunitContext.Services.GetRequiredService<NavigationManager>();

    private IEnumerable<object?> SavedCredentials => BunitContext.JSInterop.Invocations
        .Where(call => call is { Identifier: "keep", Arguments: ["dynamokv-takes-part" or "dynamokv-teaches", _] })
        .Select(call => call.Arguments[1]);

    [Fact]
    public void The_link_of_a_teacher_who_has_also_joined_contains_only_the_student()
    {
        var classroom = StartClassWithPrediction();
        SetUpBrowserIdentity(classroom.TeacherKey, "id-1", classroom);

        var page = Open(RemoteSite + Address);

        var link = page.WaitForElement(".progress-offer input").GetAttribute("value")!;
        var content = LinkFragment.Unpack(link.Split("#progress=1.")[1], ProgressLink.MaxExpandedLength).Text!;
        Assert.Equal(new ClassMembership(classroom.Code.Text, "id-1"), ProgressLink.Read(link).Progress!.Student);
        Assert.DoesNotContain(classroom.TeacherKey, content, StringComparison.Ordinal);
        Assert.Single(page.FindAll(".scan-code"));
    }

    [Fact]
    public async Task The_link_carries_the_homework_without_the_teachers_solutions()
    {
        SetUpBrowserIdentity(null, null);
        var phone = BunitContext.Services.GetRequiredService<HomeworkSession>();
        await phone.OpenFileAsync(PlantedSolution.Assignment + "\n  - questions: merge-clocks");
        await phone.SelectStudentAsync("s1");
        phone.Work!.Record("merge-clocks", new ItemAnswer.ToQuestions(["mine"]));

        var link = Open(RemoteSite + Address).WaitForElement(".progress-offer input").GetAttribute("value")!;

        var content = LinkFragment.Unpack(link.Split("#progress=1.")[1], ProgressLink.MaxExpandedLength).Text!;
        Assert.DoesNotContain(PlantedSolution.Marker, content, StringComparison.Ordinal);
        var progress = ProgressLink.Read(link).Progress!;
        var laptop = new HomeworkSession(
            new HomeworkStorage(new FakeBrowserStorage().Connect()),
            BunitContext.Services.GetRequiredService<AssignmentSources>());
        Assert.True(await laptop.TryContinueAsync(progress.Assignment!, progress.Submission));
        Assert.Equal(phone.WriteSubmission(phone.Work), laptop.WriteSubmission(laptop.Work!));

        laptop.Work!.Record("merge-clocks", new ItemAnswer.ToQuestions(["other"]));
        Assert.False(await laptop.TryContinueAsync(progress.Assignment!, progress.Submission));
        Assert.Single(laptop.Conflicts);
    }

    [Fact]
    public void A_teacher_without_progress_gets_no_link()
    {
        var classroom = StartClassWithPrediction();
        SetUpBrowserIdentity(classroom.TeacherKey, null, classroom);

        var page = Open(Address);

        page.WaitForAssertion(() => Assert.Equal(DeviceText.NothingToMove, page.Find(".progress-offer p").TextContent));
    }

    [Fact]
    public void A_link_names_the_student_and_changes_nothing_until_it_is_accepted()
    {
        var classroom = StartClassWithPrediction();
        classroom.Apply(now => now.Join(ClassSecret.Hash("id-2"), "Yara"));
        SetUpBrowserIdentity(null, "id-2", classroom);

        var page = OpenLink(classroom, "id-1");

        Assert.Equal(TextTemplate.Format(DeviceText.ContinueAs, StudentName), page.Find("h1").TextContent);
        Assert.Contains("as Yara", page.Find(".progress-import").TextContent, StringComparison.Ordinal);
        Assert.EndsWith(Address, Navigation.Uri, StringComparison.Ordinal);
        Assert.Empty(SavedCredentials);

        page.Find(".progress-import button").Click();

        page.WaitForAssertion(() => Assert.EndsWith(classroom.Code.Text, Navigation.Uri, StringComparison.Ordinal));
        Assert.Equal(SerializeMembership(classroom, "id-1"), Assert.Single(SavedCredentials));
        Assert.Equal(2, classroom.State.Members.Count);
    }

    [Fact]
    public void A_secret_that_belongs_to_no_student_is_not_saved()
    {
        var classroom = StartClassWithPrediction();
        SetUpBrowserIdentity(null, null);
        var page = OpenLink(classroom, classroom.TeacherKey);
        Assert.Contains(DeviceText.ClassNotFound, page.Markup, StringComparison.Ordinal);

        page.Find(".progress-import button").Click();

        page.WaitForAssertion(() => Assert.EndsWith("/lessons", Navigation.Uri, StringComparison.Ordinal));
        Assert.Empty(SavedCredentials);
    }

    [Theory]
    [InlineData("1.0000.abc", "incomplete or damaged")]
    [InlineData("2.0000.abc", "newer version")]
    public void A_link_that_cannot_be_read_is_explained_and_cleared(string content, string expected)
    {
        var page = Open($"{Address}#progress={content}");

        Assert.Contains(expected, page.WaitForElement(".notice [role=alert]").TextContent, StringComparison.Ordinal);
        page.WaitForAssertion(() => Assert.EndsWith(Address, Navigation.Uri, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_link_with_a_loopback_address_has_a_warning_instead_of_a_QR_code(bool allowsRemoteClients)
    {
        BunitContext.Services.AddSingleton(new HostingMode(allowsRemoteClients));
        SetUpDraft("[{ crash: { node: A } }]");

        var page = Open(Address);

        var warning = page.WaitForElement(".progress-offer [role=alert]").TextContent;
        Assert.Contains(DeviceText.LocalLink, warning, StringComparison.Ordinal);
        Assert.Equal(allowsRemoteClients ? 0 : 1, page.FindAll(".progress-offer .commands").Count);
        Assert.Empty(page.FindAll(".scan-code"));
    }

    [Fact]
    public void A_long_link_is_offered_without_a_QR_code()
    {
        var hashes = Enumerable.Range(0, 40).Select(index => ClassSecret.Hash(TextTemplate.Format("{0}", index)));
        SetUpDraft($"{{ r: x{string.Concat(hashes)} }}");

        var page = Open(RemoteSite + Address);

        var link = page.WaitForElement(".progress-offer input").GetAttribute("value")!;
        Assert.True(link.Length > ProgressLink.MaxQrCodeBytes);
        Assert.Contains(DeviceText.NoQrCode, page.Markup, StringComparison.Ordinal);
        Assert.Empty(page.FindAll(".scan-code, .progress-offer [role=alert]"));
    }

    [Theory]
    [InlineData(0, "[{ crash: { node: A } }]")]
    [InlineData(1, "[{ crash: { node: B } }]")]
    public void Drafts_that_differ_are_merged_only_after_the_student_chooses(int option, string expected)
    {
        var storage = SetUpDraft("[{ crash: { node: A } }]");
        var linked = new SavedChallengeState(null, "[{ crash: { node: B } }]");
        var challenges = new Dictionary<string, SavedChallengeState> { [Challenge] = linked };
        var page = Open(ProgressLink.Create("/", new(new Dictionary<string, SavedLessonState>(), challenges, null))!);
        page.WaitForElement(".progress-import fieldset");
        Assert.True(page.Find(".progress-import button").HasAttribute("disabled"));

        page.FindAll(".progress-import input")[option].Change("on");
        page.WaitForElement(".progress-import button:not([disabled])").Click();

        page.WaitForAssertion(() => Assert.Contains(
            storage.Invocations["keepAs"], call => Equals(call.Arguments[1], "\n" + expected)));
    }

    private BunitJSModuleInterop SetUpDraft(string answer)
    {
        SetUpBrowserIdentity(null, null);
        var storage = BunitContext.JSInterop.SetupModule("./js/settings.js");
        storage.Mode = JSRuntimeMode.Loose;
        storage.Setup<string?>("readKept", SavedChallengeState.GetStorageKey(Challenge))
            .SetResult(new SavedChallengeState(null, answer).Serialize());
        return storage;
    }

    private IRenderedComponent<Routes> OpenLink(Classroom classroom, string secret)
    {
        var progress = new PortableProgress(
            new Dictionary<string, SavedLessonState>(), new Dictionary<string, SavedChallengeState>(),
            new ClassMembership(classroom.Code.Text, secret));
        var page = Open(ProgressLink.Create("/", progress)!);
        page.WaitForElement(".progress-import button:not([disabled])");
        return page;
    }
}
