using DynamoKv.Web.UI.Classrooms.Model;
using Microsoft.Playwright;
using static DynamoKv.Tests.Browser.TeacherTestActions;
using static Microsoft.Playwright.Assertions;

namespace DynamoKv.Tests.Browser;

/// <summary>Tests that a student can change devices.</summary>
[Collection(BrowserCollection.Name)]
public sealed class DeviceMoveBrowserTests(BrowserFixture fixture) : BrowserTest, IDisposable
{
    public void Dispose() => fixture.EndClasses();

    [Fact]
    public Task A_lesson_continues_in_another_browser() =>
        DeviceMoveDriver.MoveLessonAsync(fixture.Browser, fixture.Address);

    [Fact]
    public async Task A_student_who_moves_during_a_vote_has_one_vote()
    {
        await using var teacher = await MonitoredBrowserPage.OpenAsync(fixture, "/class/teach");
        var code = await StartClassAsync(teacher.Page);
        await using var phone =
            await MonitoredBrowserPage.OpenOnPhoneAsync(fixture, $"/class/{code}", ColorScheme.Dark);
        await phone.Page.GetByLabel("Nickname").FillAsync("Ann");
        await GetButton(phone.Page, "Join").ClickAsync();
        await PresentDemoAsync(teacher.Page);
        await OpenPredictionAsync(teacher.Page, "Who answers first?", "A\n* B");
        await VoteAsync(phone.Page, "(a) A");
        var link = await DeviceMoveDriver.CreateLinkAsync(phone.Page, fixture.Address);
        await AccessibilityAudit.AssertNoSeriousViolationsAsync(phone.Page);

        await using var laptop = await MonitoredBrowserPage.OpenAsync(fixture, link[fixture.Address.Length..]);
        await Expect(laptop.Page.Locator("h1")).ToHaveTextAsync(TextTemplate.Format(DeviceText.ContinueAs, "Ann"));
        await Expect(laptop.Page).ToHaveURLAsync(link.Split('#')[0]);
        await GetButton(laptop.Page, DeviceText.Accept).ClickAsync();
        await Expect(GetVoteOption(laptop.Page, "(a) A")).ToHaveAttributeAsync("aria-pressed", "true");
        await laptop.Page.ReloadAndWaitAsync();
        await VoteAsync(laptop.Page, "(b) B");

        await Expect(teacher.Page.GetByText(TextTemplate.Format(ClassroomText.VotingOpen, 1, 1))).ToBeVisibleAsync();
        var state = fixture.Classrooms.Find(ClassroomCode.Parse(code)!.Value)!.State;
        var vote = Assert.Single(state.CurrentPrediction!.Answers);
        Assert.Equal((Assert.Single(state.Members).Id, 1), (vote.Key, vote.Value));
        Assert.All([teacher, phone, laptop], watched => watched.AssertNoErrors());
    }
}
