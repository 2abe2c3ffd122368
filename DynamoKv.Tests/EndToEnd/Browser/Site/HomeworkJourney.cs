using DynamoKv.Engine.Assignments;
using DynamoKv.Engine.Challenges;
using DynamoKv.Tests.Cli;
using DynamoKv.Tests.Storage;
using DynamoKv.Web.UI.Course.Homework;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace DynamoKv.Tests.Browser.Site;

/// <summary>Follows a homework from the teacher's link to the grade, on the static site or on a server.</summary>
internal static class HomeworkJourney
{
    private const string Student = "Zoë <b>17</b>";

    private const string AssignmentText = """
        dynamokv_assignment: 1
        id: siblings
        title: "Siblings"
        items:
          - points: 5
            challenge:
              dynamokv_challenge: 1
              id: two-siblings
              title: "Two siblings"
              level: easy
              summary: "Create siblings."
              text: "Bob has replaced the value that Ann wrote. Make a read return two siblings."
              scenario: { dynamokv: 1, name: two-siblings, until: 1h, settle: 0 }
              break_it:
                keys: [cart]
                clients: [ann, bob]
                setup:
                  - { put: { key: cart, value: milk, as: ann } }
                  - { get: { key: cart, as: bob } }
                  - { put: { key: cart, value: eggs, as: bob } }
                allow: [get, put]
                max_moves: 5
                goals: [ { text: "A read returns two siblings.", check: { see: answered, op: get, versions: 2 } } ]
                solution: [ { put: { key: cart, value: tea, as: ann } }, { get: { key: cart, as: ann } } ]
        """;

    public static async Task SolveAndGradeAsync(IBrowser browser, string address)
    {
        var submission = await SolveAsync(browser, address);
        using var folder = new TemporaryFolder();
        var submissions = Directory.CreateDirectory(Path.Combine(folder.Path, "submissions")).FullName;
        var assignment = Path.Combine(folder.Path, "siblings.yaml");
        await WriteAsync(assignment, AssignmentText);
        await WriteAsync(Path.Combine(submissions, "honest.yaml"), submission);
        await WriteAsync(Path.Combine(submissions, "tampered.yaml"), Tamper(submission));

        var output = Path.Combine(folder.Path, "grades");
        await using var messages = new StringWriter();
        var exitCode = await CliRunner.RunAsync(
            ["grade", assignment, submissions, "--out", output, "--timeout", "10m"], TextWriter.Null, messages);
        Assert.True(exitCode == 0, messages.ToString());

        var sheet = Path.Combine(output, "grades.csv");
        var rows = await File.ReadAllLinesAsync(sheet, TestContext.Current.CancellationToken);
        Assert.StartsWith($"honest.yaml,{Student},yes,5,", rows[1], StringComparison.Ordinal);
        Assert.StartsWith($"tampered.yaml,{Student},no,0,", rows[2], StringComparison.Ordinal);
        Assert.Contains("No moves were made.", rows[2], StringComparison.Ordinal);
    }

    private static async Task<string> SolveAsync(IBrowser browser, string address)
    {
        await using var watched =
            await MonitoredBrowserPage.OpenAsync(browser, address, AssignmentLink.Create("/", AssignmentText)!);
        var page = watched.Page;
        await page.GetByLabel(HomeworkPageText.StudentId).FillAsync(Student);
        await FindButton(page, HomeworkPageText.Begin).ClickAsync();
        await page.Locator(".items a").ClickAsync();

        await page.Locator("#request-value").FillAsync("tea");
        await FindButton(page, RequestText.Put).ClickAsync();
        await Expect(page.Locator(".moves li")).ToHaveCountAsync(1);
        await FindButton(page, RequestText.Get).ClickAsync();
        await Expect(page.Locator(".challenge-verdict .headline"))
            .ToContainTextAsync(ChallengeText.Solved, new() { Timeout = ChromiumLauncher.LongTimeoutMs });
        await Eventually.AssertAsync(() => HasStoredLastMoveAsync(page), "the browser has stored the last move");
        await page.GetByRole(AriaRole.Link, new PageGetByRoleOptions { Name = HomeworkPageText.AllItems }).ClickAsync();
        await Expect(page.Locator(".item-status b")).ToHaveTextAsync(HomeworkPageText.Solved);

        // After a reload, the status and the submission come from browser storage.
        await page.ReloadAndWaitAsync();
        await Expect(page.Locator(".item-status b")).ToHaveTextAsync(HomeworkPageText.Solved);
        await AccessibilityAudit.AssertNoSeriousViolationsAsync(page);
        var download =
            await page.RunAndWaitForDownloadAsync(() => FindButton(page, HomeworkPageText.Download).ClickAsync());
        watched.AssertNoErrors();
        return await File.ReadAllTextAsync(await download.PathAsync(), TestContext.Current.CancellationToken);
    }

    // The page shows the verdict before it stores the answer.
    private static async Task<bool> HasStoredLastMoveAsync(IPage page)
    {
        var stored = await page.EvaluateAsync<string[]>(
            "() => Object.keys(localStorage).filter(key => key.includes(':answers:')).map(key => localStorage[key])");
        return stored.Any(packed => UrlTextCodec.Decode(packed).Contains("get:", StringComparison.Ordinal));
    }

    /// <summary>Removes the moves, and adds a goal that the challenge's setup already meets.</summary>
    private static string Tamper(string text)
    {
        var withoutMoves = SubmissionReader.Read(text).Submission!
            .With("two-siblings", new ItemAnswer.ToChallenge(ChallengeAnswer.Empty));
        return SubmissionWriter.Write(withoutMoves)
            + "    goals: [ { text: Done, check: { see: siblings, key: cart, count: 1 } } ]\n";
    }

    private static ILocator FindButton(IPage page, string name) =>
        page.GetByRole(AriaRole.Button, new PageGetByRoleOptions { Name = name, Exact = true });

    private static Task WriteAsync(string path, string text) =>
        File.WriteAllTextAsync(path, text, TestContext.Current.CancellationToken);
}
