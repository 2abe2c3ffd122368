namespace DynamoKv.Tests.Browser.Site;

/// <summary>Tests that homework from the static site can be graded.</summary>
[Collection(StaticSiteCollection.Name)]
public sealed class StaticSiteHomeworkTests(StaticSiteFixture fixture) : BrowserTest
{
    [Fact]
    public Task A_solved_challenge_is_accepted_and_a_tampered_copy_is_not() =>
        HomeworkJourney.SolveAndGradeAsync(fixture.Browser, fixture.Address);
}
