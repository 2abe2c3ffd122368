using DynamoKv.Tests.Browser.Site;

namespace DynamoKv.Tests.Browser;

/// <summary>Tests that homework from a server's pages can be graded.</summary>
[Collection(LessonBrowserCollection.Name)]
public sealed class HomeworkBrowserTests(BrowserFixture fixture) : BrowserTest
{
    [Fact]
    public Task A_solved_challenge_is_accepted_and_a_tampered_copy_is_not() =>
        HomeworkJourney.SolveAndGradeAsync(fixture.Browser, fixture.Address);
}
