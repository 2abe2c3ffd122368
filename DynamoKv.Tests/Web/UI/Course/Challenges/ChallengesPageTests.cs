// Tests the list of challenges, challenge files and access.
using Bunit;
using DynamoKv.Web.Sessions.Access;
using Microsoft.AspNetCore.Components.Forms;

namespace DynamoKv.Tests.UI.Course.Challenges;

public sealed class ChallengesPageTests : ChallengePageTestBase
{
    [Fact]
    public void The_list_runs_from_easy_to_hard_and_shows_the_best_results()
    {
        Store("outage", "3\n[]");
        Store("fresh", "damaged");

        Page = Open("/challenges", ".is-solved");

        Assert.Equal([ChallengeText.Easy, ChallengeText.Hard], ReadAll("main h2"));
        Assert.Equal([ChallengeText.BreakIt, ChallengeText.FixIt], ReadAll(".kind"));
        Assert.Equal(["✓ Solved in 3 moves"], ReadAll(".record b"));
    }

    [Fact]
    public void A_challenge_file_is_played_as_text_and_leaves_the_saved_progress_alone()
    {
        Upload(BreakItFile);
        Page.WaitForElement(".lesson-timeline");

        Click("Wait 1 s");

        Assert.Equal("Write <b>during</b> an outage", Page.Find("h1").TextContent);
        Assert.Equal(["Wait 1 s"], ReadAll(".moves li"));
        Assert.Empty(StoredStates);
    }

    [Fact]
    public void An_invalid_file_is_reported_with_line_numbers()
    {
        Upload(BreakItFile.Replace("level: easy", "level: simple", StringComparison.Ordinal));

        var problems = Page.WaitForElement(".file-problems").TextContent;
        Assert.Contains("line 5", problems, StringComparison.OrdinalIgnoreCase);
    }

    [Fact]
    public void A_visitor_with_only_the_read_scope_can_play()
    {
        Visitor.Scopes = AccessScope.Read;

        Page = Open("/challenges/outage", ".lesson-stage");

        Assert.Single(OpenRuns);
        Assert.DoesNotContain("required scope", Page.Markup, StringComparison.Ordinal);
    }

    [Fact]
    public void An_unknown_challenge_is_reported()
    {
        Page = Open("/challenges/missing", ".notice");

        Assert.Equal(ChallengeText.NotFound, Page.Find("h1").TextContent);
    }

    private void Upload(string text)
    {
        Page = Open("/challenges", ".challenge-card");
        Page.FindComponent<InputFile>().UploadFiles(InputFileContent.CreateFromText(text, "own.yaml"));
    }
}
