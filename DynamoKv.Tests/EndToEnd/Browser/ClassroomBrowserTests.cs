// Tests a classroom session in real browsers, with a teacher, students and a projector view.
using System.Text.RegularExpressions;
using Microsoft.Playwright;
using static DynamoKv.Tests.Browser.TeacherTestActions;
using static Microsoft.Playwright.Assertions;

namespace DynamoKv.Tests.Browser;

[Collection(BrowserCollection.Name)]
public sealed class ClassroomBrowserTests(BrowserFixture fixture) : BrowserTest, IDisposable
{
    public void Dispose() => fixture.EndClasses();

    [Fact]
    public async Task A_question_that_never_reached_the_server_survives_a_reload_until_it_is_asked()
    {
        await using var teacher = await MonitoredBrowserPage.OpenAsync(fixture, "/class/teach");
        var page = teacher.Page;
        await StartClassAsync(page);
        await PresentDemoAsync(page);
        var question = page.GetByLabel(ClassroomText.Question, new PageGetByLabelOptions { Exact = true });
        await page.GetByText(ClassroomText.AskAnother).ClickAsync();
        await Expect(question).ToBeVisibleAsync();
        await page.WaitUntilReadyAsync();
        await page.EvaluateAsync("() => { WebSocket.prototype.send = () => {}; }");

        await question.FillAsync("Who answers first?");
        await page.GetByLabel(ClassroomText.Options).FillAsync("A\n* B");
        await page.ReloadAndWaitAsync();

        await Expect(question).ToHaveValueAsync("Who answers first?");
        await GetButton(page, ClassroomText.OpenVoting).ClickAsync();
        await Expect(page.Locator(".desk-options li")).ToHaveTextAsync(["(a) A", "(b) B"]);
        await page.WaitForFunctionAsync("() => !Object.values(sessionStorage).includes('Who answers first?')");
    }

    [Fact]
    public async Task A_delayed_vote_does_not_count_for_the_next_question()
    {
        await using var teacher = await MonitoredBrowserPage.OpenAsync(fixture, "/class/teach");
        await using var ann = await JoinAsync(await StartClassAsync(teacher.Page), "Ann");
        await OpenPredictionAsync(teacher.Page, "Who answers first?", "A\n* B");
        await GetVoteOption(ann.Page, "(b) B").EvaluateAsync("""
            option => {
              const [send, held] = [WebSocket.prototype.send, []];
              WebSocket.prototype.send = function (data) { held.push(() => send.call(this, data)); };
              window.resume = () => { WebSocket.prototype.send = send; held.forEach(deliver => deliver()); };
              option.click();
            }
            """);
        await GetButton(teacher.Page, ClassroomText.CloseVoting).ClickAsync();
        await GetButton(teacher.Page, ClassroomText.RevealAnswer).ClickAsync();
        await Expect(teacher.Page.Locator(".desk-other")).ToBeVisibleAsync();
        await OpenPredictionAsync(teacher.Page, "Who answers last?", "* C\nD");

        await ann.Page.EvaluateAsync("() => resume()");

        await Expect(ann.Page.GetByText(ClassroomText.RefusedLateAnswer)).ToBeVisibleAsync();
        await Expect(GetVoteOption(ann.Page, "(b) D")).ToHaveAttributeAsync("aria-pressed", "false");
    }

    [Fact]
    public async Task Students_can_take_part_in_a_class_from_start_to_finish()
    {
        await using var teacher = await MonitoredBrowserPage.OpenAsync(fixture, "/class/teach");
        var code = await StartClassAsync(teacher.Page);
        await using var ann = await JoinAsync(code, "Ann");
        await using var bob = await JoinAsync(code, "Bob");
        await using var projector = await MonitoredBrowserPage.OpenAsync(fixture, $"/class/{code}/projector");

        await PresentDemoAsync(teacher.Page);
        var moved = await PauseAndWaitForStudentsAsync(teacher.Page, ann.Page, bob.Page) - 1;
        await HomePageDriver.GetPlaybackButton(teacher.Page, "Step back").ClickAsync();
        await HomePageDriver.ExpectEventAsync(teacher.Page, moved);
        await ExpectEventAsync(ann.Page, moved);
        await ExpectEventAsync(bob.Page, moved);
        await Expect(projector.Page.Locator(".wall-caption")).Not.ToBeEmptyAsync();

        await OpenPredictionAsync(teacher.Page, "Who answers first?", "A\n* B\nC");
        await LoseVoteAsync(ann.Page, "(b) B");
        await VoteAsync(ann.Page, "(b) B");
        await VoteAsync(bob.Page, "(a) A");
        await Expect(teacher.Page.GetByText(TextTemplate.Format(ClassroomText.VotingOpen, 2, 2))).ToBeVisibleAsync();
        await VoteAsync(bob.Page, "(c) C");
        await Expect(bob.Page.GetByText(TextTemplate.Format(ClassroomText.Answered, "(c)"))).ToBeVisibleAsync();
        await Expect(projector.Page.GetByText(TextTemplate.Format(ClassroomText.VotingOpen, 2, 2))).ToBeVisibleAsync();
        await GetButton(teacher.Page, ClassroomText.CloseVoting).ClickAsync();
        await Expect(GetVoteOption(ann.Page, "(c) C")).ToBeDisabledAsync();
        await Expect(projector.Page.Locator(".bet-chart")).ToHaveCountAsync(0);
        await GetButton(teacher.Page, ClassroomText.RevealAnswer).ClickAsync();
        await Expect(ann.Page.GetByText(ClassroomText.RevealedRight)).ToBeVisibleAsync();
        await Expect(bob.Page.GetByText(TextTemplate.Format(ClassroomText.RevealedWrong, "(b)"))).ToBeVisibleAsync();
        await Expect(projector.Page.Locator(".bet-count")).ToHaveTextAsync(["0 of 2", "1 of 2", "1 of 2"]);
        await AssertNoNamesOrControlsAsync(projector.Page);

        await Expect(GetButton(ann.Page, "Explore from here")).ToHaveCountAsync(0);
        await GetButton(teacher.Page, ClassroomText.Release).ClickAsync();
        await GetButton(ann.Page, "Explore from here").ClickAsync();
        await Expect(ann.Page.GetByText("is your own run")).ToBeVisibleAsync();
        await Expect(teacher.Page.GetByText(TextTemplate.Format(ClassroomText.ExploredCount, 1, 600))).ToBeVisibleAsync();
        await GetButton(teacher.Page, ClassroomText.Recall).ClickAsync();
        await Expect(ann.Page).ToHaveURLAsync(new Regex($"/class/{code}$"));
        await ExpectEventAsync(ann.Page, moved);

        await EndClassAsync(teacher.Page);
        await Expect(ann.Page.GetByRole(AriaRole.Heading, new PageGetByRoleOptions { Name = ClassroomText.EndedTitle })).ToBeVisibleAsync();
        await Expect(projector.Page.GetByRole(AriaRole.Heading, new PageGetByRoleOptions { Name = ClassroomText.EndedTitle })).ToBeVisibleAsync();
        Assert.All([teacher, ann, bob, projector], watched => watched.AssertNoErrors());
    }

    [Theory]
    [InlineData("/lessons/two-calls")]
    [InlineData("/lab/main?v=log")]
    public async Task The_teacher_can_call_students_back_from_any_page_or_tab(string elsewhere)
    {
        await using var teacher = await MonitoredBrowserPage.OpenAsync(fixture, "/class/teach");
        var code = await StartClassAsync(teacher.Page);
        await using var ann = await JoinAsync(code, "Ann");
        await using var bob = await JoinAsync(code, "Bob");
        await using var cem = await JoinAsync(code, "Cem");
        await PresentDemoAsync(teacher.Page);
        await PauseAndWaitForStudentsAsync(teacher.Page, ann.Page, bob.Page, cem.Page);
        await GetButton(teacher.Page, ClassroomText.Release).ClickAsync();
        await GetButton(ann.Page, "Explore from here").ClickAsync();
        await Expect(ann.Page.GetByText("is your own run")).ToBeVisibleAsync();
        await bob.Page.GotoAndWaitAsync(fixture.Address + elsewhere);
        // The page links to the student's current class.
        await Expect(bob.Page.Locator($"a[href='class/{code}']").First).ToBeVisibleAsync();
        var second = await bob.Page.Context.NewPageAsync();
        await second.GotoAndWaitAsync(fixture.Address + "/scenarios");
        await Expect(second.Locator($"a[href='class/{code}']").First).ToBeVisibleAsync();

        await GetButton(teacher.Page, ClassroomText.Recall).ClickAsync();
        foreach (var page in (IPage[])[ann.Page, bob.Page, cem.Page, second])
        {
            await Expect(page).ToHaveURLAsync(new Regex($"/class/{code}$"));
        }
    }

    [Fact]
    public async Task A_class_survives_a_student_reload_and_closing_the_teacher_page()
    {
        await using var teacher = await MonitoredBrowserPage.OpenAsync(fixture, "/class/teach");
        var code = await StartClassAsync(teacher.Page);
        await using var ann = await JoinAsync(code, "Ann");
        await PresentDemoAsync(teacher.Page);
        var at = await PauseAndWaitForStudentsAsync(teacher.Page, ann.Page);
        await OpenPredictionAsync(teacher.Page, "Is it saved?", "yes\nno");
        await VoteAsync(ann.Page, "(a) yes");
        await Expect(ann.Page.GetByText(TextTemplate.Format(ClassroomText.Answered, "(a)"))).ToBeVisibleAsync();

        await ann.Page.ReloadAndWaitAsync();
        await Expect(ann.Page.GetByText(TextTemplate.Format(ClassroomText.JoinedAs, "Ann"))).ToBeVisibleAsync();
        await Expect(GetVoteOption(ann.Page, "(a) yes")).ToHaveAttributeAsync("aria-pressed", "true");
        await ExpectEventAsync(ann.Page, at);

        var page = await teacher.Page.Context.NewPageAsync();
        await teacher.Page.CloseAsync();
        await VoteAsync(ann.Page, "(b) no");
        await page.GotoAndWaitAsync(fixture.Address + "/class");
        await Expect(page.GetByText(TextTemplate.Format(ClassroomText.VotingOpen, 1, 1))).ToBeVisibleAsync();
        await page.GetByRole(AriaRole.Link, new PageGetByRoleOptions { Name = ClassroomText.ContinueInLab }).ClickAsync();
        await HomePageDriver.ExpectEventAsync(page, at);
        await Expect(page.GetByText(ClassroomText.Presenting)).ToBeVisibleAsync();
        await HomePageDriver.GetPlaybackButton(page, "Step back").ClickAsync();
        await ExpectEventAsync(ann.Page, at - 1);
        ann.AssertNoErrors();
    }

    [Fact]
    public async Task An_invalid_or_expired_class_code_shows_an_explanation()
    {
        await using var watched = await MonitoredBrowserPage.OpenAsync(fixture, "/class/BBBBBB");
        var page = watched.Page;
        await Expect(page.GetByRole(AriaRole.Heading, new PageGetByRoleOptions { Name = ClassroomText.NotFoundTitle })).ToBeVisibleAsync();
        await page.GetByLabel(ClassroomText.CodeField).FillAsync("AEIOU");
        await page.GetByLabel(ClassroomText.CodeField).PressAsync("Enter");
        await Expect(page.GetByText(TextTemplate.Format(ClassroomText.InvalidCode, 6))).ToBeVisibleAsync();

        await using var teacher = await MonitoredBrowserPage.OpenAsync(fixture, "/class/teach");
        var code = await StartClassAsync(teacher.Page);
        await page.GetByLabel(ClassroomText.CodeField).FillAsync(code[..3].ToLowerInvariant() + " " + code[3..]);
        await page.GetByLabel(ClassroomText.CodeField).PressAsync("Enter");
        await Expect(page.GetByLabel("Nickname")).ToBeVisibleAsync();
        await page.GetByLabel("Nickname").FillAsync("=cmd");
        await page.GetByLabel("Nickname").PressAsync("Enter");
        await Expect(page.GetByText(ClassroomText.RefusedInvalidNickname)).ToBeVisibleAsync();

        await EndClassAsync(teacher.Page);
        await Expect(page.GetByRole(AriaRole.Heading, new PageGetByRoleOptions { Name = ClassroomText.EndedTitle })).ToBeVisibleAsync();
        await page.ReloadAndWaitAsync();
        await Expect(page.GetByRole(AriaRole.Heading, new PageGetByRoleOptions { Name = ClassroomText.EndedTitle })).ToBeVisibleAsync();
        Assert.All([watched, teacher], each => each.AssertNoErrors());
    }

    [Fact]
    public async Task Two_classes_do_not_affect_each_other()
    {
        await using var first = await MonitoredBrowserPage.OpenAsync(fixture, "/class/teach");
        await using var second = await MonitoredBrowserPage.OpenAsync(fixture, "/class/teach");
        var (one, two) = (await StartClassAsync(first.Page), await StartClassAsync(second.Page));
        Assert.NotEqual(one, two);
        await using var ann = await JoinAsync(one, "Ann");
        await using var bob = await JoinAsync(two, "Ann");
        await PresentDemoAsync(first.Page);
        var at = await PauseAndWaitForStudentsAsync(first.Page, ann.Page);
        await Expect(bob.Page.GetByText(ClassroomText.WaitingForTeacher)).ToBeVisibleAsync();
        await PresentDemoAsync(second.Page);
        await PauseAndWaitForStudentsAsync(second.Page, bob.Page);
        await OpenPredictionAsync(second.Page, "Only here?", "yes\nno");
        await Expect(bob.Page.GetByText("Only here?")).ToBeVisibleAsync();
        await ExpectEventAsync(ann.Page, at);

        await EndClassAsync(second.Page);
        await Expect(bob.Page.GetByRole(AriaRole.Heading, new PageGetByRoleOptions { Name = ClassroomText.EndedTitle })).ToBeVisibleAsync();
        await HomePageDriver.GetPlaybackButton(first.Page, "Step back").ClickAsync();
        await ExpectEventAsync(ann.Page, at - 1);
        await Expect(ann.Page.GetByText(ClassroomText.NoQuestion)).ToBeVisibleAsync();
    }

    [Fact]
    public async Task Classroom_pages_pass_accessibility_checks()
    {
        var narrow = new BrowserNewContextOptions { ColorScheme = ColorScheme.Light, ViewportSize = new ViewportSize { Width = 375, Height = 800 } };
        await using var teacher = await MonitoredBrowserPage.OpenAsync(fixture, "/class/teach", narrow);
        await AssertAccessibleAsync(teacher.Page);
        await GetButton(teacher.Page, "Start a class").PressAsync("Enter");
        var code = await ReadClassCodeAsync(teacher.Page);
        await using var ann = await MonitoredBrowserPage.OpenAsync(fixture, $"/class/{code}", narrow);
        await AssertAccessibleAsync(ann.Page);
        await ann.Page.GetByLabel("Nickname").FocusAsync();
        await ann.Page.Keyboard.TypeAsync("Ann");
        await ann.Page.Keyboard.PressAsync("Enter");
        await Expect(ann.Page.GetByText(TextTemplate.Format(ClassroomText.JoinedAs, "Ann"))).ToBeVisibleAsync();
        await SelectDemoAsync(teacher.Page);
        await GetButton(teacher.Page, ClassroomText.Present).PressAsync("Enter");
        await Expect(teacher.Page.GetByText(ClassroomText.Presenting)).ToBeVisibleAsync();
        await PauseAndWaitForStudentsAsync(teacher.Page, ann.Page);
        await OpenPredictionAsync(teacher.Page, "Which?", "this\nthat");
        await GetVoteOption(ann.Page, "(a) this").FocusAsync();
        await ann.Page.Keyboard.PressAsync("Space");
        await Expect(ann.Page.GetByText(TextTemplate.Format(ClassroomText.Answered, "(a)"))).ToBeVisibleAsync();
        await AssertAccessibleAsync(ann.Page);
        await AssertAccessibleAsync(teacher.Page);
        await GetButton(teacher.Page, ClassroomText.CloseVoting).PressAsync("Enter");
        // The other option is hidden to make space for the diagram.
        await Expect(GetVoteOption(ann.Page, "(b) that")).ToBeHiddenAsync();
        await Expect(GetVoteOption(ann.Page, "(a) this")).ToBeVisibleAsync();
        await Expect(GetButton(teacher.Page, ClassroomText.RevealAnswer)).ToBeFocusedAsync();
        await teacher.Page.Keyboard.PressAsync("Enter");
        await Expect(ann.Page.Locator(".bet-chart")).ToBeVisibleAsync();
        await AssertAccessibleAsync(ann.Page);
        await using var projector = await MonitoredBrowserPage.OpenAsync(fixture, $"/class/{code}/projector", narrow);
        await Expect(projector.Page.Locator(".bet-chart")).ToBeVisibleAsync();
        await AssertAccessibleAsync(projector.Page, isAlwaysLight: true);
        await teacher.Page.GotoAndWaitAsync(fixture.Address + "/class");
        await Expect(teacher.Page.GetByRole(AriaRole.Cell, new PageGetByRoleOptions { Name = "this" })).ToBeVisibleAsync();
        await AssertAccessibleAsync(teacher.Page);
        Assert.All([teacher, ann, projector], watched => watched.AssertNoErrors());
    }

    private async Task<MonitoredBrowserPage> JoinAsync(string code, string name)
    {
        var watched = await MonitoredBrowserPage.OpenAsync(fixture, $"/class/{code}");
        await watched.Page.GetByLabel("Nickname").FillAsync(name);
        await GetButton(watched.Page, "Join").ClickAsync();
        await Expect(watched.Page.GetByText(TextTemplate.Format(ClassroomText.JoinedAs, name))).ToBeVisibleAsync();
        return watched;
    }

    private static async Task<long> PauseAndWaitForStudentsAsync(IPage teacher, params IPage[] students)
    {
        await HomePageDriver.WaitUntilLoadedAsync(teacher);
        await Expect(teacher.Locator(".transport-place")).ToContainTextAsync(new Regex(@"event \d\d"));
        var at = await HomePageDriver.PauseAsync(teacher);
        foreach (var student in students)
        {
            await ExpectEventAsync(student, at);
        }

        return at;
    }

    // The browser handles the click, but the server never receives it, as on a phone that is offline.
    private static async Task LoseVoteAsync(IPage page, string label)
    {
        await GetVoteOption(page, label).EvaluateAsync("""
            option => {
              const lost = new AbortController();
              for (const type of ['click', 'input', 'change']) {
                addEventListener(type, event => event.stopPropagation(), { capture: true, signal: lost.signal });
              }
              option.click();
              lost.abort();
            }
            """);
        await Expect(page.Locator(".bet-options :is(:checked, [aria-pressed=true])")).ToHaveCountAsync(0);
    }

    private static Task ExpectEventAsync(IPage student, long number) =>
        Expect(student.Locator(".student-place")).ToContainTextAsync($"event {number} of");

    private static async Task EndClassAsync(IPage page)
    {
        await GetButton(page, ClassroomText.End).ClickAsync();
        // The confirmation button has the same label as the End button.
        await Expect(page.GetByText(ClassroomText.EndPrompt)).ToBeVisibleAsync();
        await GetButton(page, ClassroomText.EndConfirm).ClickAsync();
    }

    private static async Task AssertNoNamesOrControlsAsync(IPage projector)
    {
        var html = await projector.ContentAsync();
        Assert.DoesNotContain("Ann", html, StringComparison.Ordinal);
        Assert.DoesNotContain("Bob", html, StringComparison.Ordinal);
        await Expect(projector.GetByRole(AriaRole.Button)).ToHaveCountAsync(0);
        await Expect(projector.GetByRole(AriaRole.Link)).ToHaveCountAsync(0);
    }

    private static async Task AssertAccessibleAsync(IPage page, bool isAlwaysLight = false)
    {
        await Expect(page.Locator("main h1")).ToBeVisibleAsync();
        await AccessibilityAudit.AssertNoSeriousViolationsAsync(page);
        if (isAlwaysLight)
        {
            await page.EmulateMediaAsync(new PageEmulateMediaOptions { ColorScheme = ColorScheme.Dark });
            await Expect(page.Locator(".shell.is-light")).ToBeVisibleAsync();
        }
        else
        {
            await MonitoredBrowserPage.SetColorSchemeAsync(page, ColorScheme.Dark);
            await AccessibilityAudit.AssertNoSeriousViolationsAsync(page, isRecheck: true);
            await MonitoredBrowserPage.SetColorSchemeAsync(page, ColorScheme.Light);
        }

        await PageAssert.EventuallyAsync(async () =>
            Assert.Equal(375, await page.EvaluateAsync<int>("() => Math.max(document.documentElement.scrollWidth, 375)")));
    }
}
