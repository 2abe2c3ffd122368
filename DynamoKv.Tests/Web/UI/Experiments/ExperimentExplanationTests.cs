using Bunit;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Web.Sessions.Experiments;
using DynamoKv.Web.Sessions.Library;
using DynamoKv.Web.UI.Experiments.Editing;
using DynamoKv.Web.UI.Experiments.Page.Setup;

namespace DynamoKv.Tests.UI.Experiments;

/// <summary>Tests when the experiment page shows a scenario's explanation.</summary>
public sealed class ExperimentExplanationTests : ExperimentTestBase
{
    private static readonly ScenarioLibrary Library = ScenarioLibrary.Create(null);

    private static ScenarioEntry Question => Library.Find("a-node-crashes")!;

    private static ScenarioFile Original => Question.ParseResult.File!;

    private static ScenarioFile Edited => Original with { Faults = [] };

    [Fact]
    [Slow]
    public async Task The_page_shows_the_explanation_under_the_headline_until_the_yaml_is_edited()
    {
        const string Text = "dynamokv: 1\nname: x\nexplanation: <b>Why</b>.\nuntil: 1s\nworkload: { clients: 1 }\n";
        var page = RenderExperiment(Text);
        Assert.Equal("<b>Why</b>.", page.Find(".experiment-headline + .experiment-explanation").TextContent);

        await page.InvokeAsync(() => page.FindAll("button")
            .Single(button => button.TextContent.Trim() == ExperimentPageText.EditAsYaml).Click());
        var editor = page.FindComponent<TextEditor>().Instance;
        await page.InvokeAsync(() => editor.TextTyped.InvokeAsync(Text + "settle: 1s\n"));

        Assert.Empty(page.FindAll(".experiment-explanation"));
    }

    [Theory]
    [InlineData("a-clock-is-wrong", false)]
    [InlineData("write-buffering", true)]
    [InlineData("gossip-by-fanout", true)]
    public void The_explanation_leads_if_the_subject_is_a_chart(string name, bool isLeading)
    {
        var file = Library.Find(name)!.ParseResult.File!;

        var explanation = ExperimentExplanation.Open(file, Library.BuiltIn.All);

        Assert.Equal((file.Explanation, isLeading), (explanation.Text, explanation.IsLeading));
    }

    [Fact]
    public void An_edit_of_the_yaml_hides_the_explanation_until_it_is_undone()
    {
        var explanation = ExperimentExplanation.Open(Original, [Question]);

        explanation.Update(Edited);
        Assert.Null(explanation.Text);

        explanation.Update(Original);
        Assert.Equal(Original.Explanation, explanation.Text);
    }

    [Fact]
    public void A_link_to_an_edited_question_does_not_show_its_explanation() =>
        Assert.Null(ExperimentExplanation.Open(Edited with { Name = "renamed" }, Library.BuiltIn.All).Text);

    [Fact]
    public void A_rewritten_explanation_is_shown()
    {
        var explanation = ExperimentExplanation.Open(Original, [Question]);

        explanation.Update(Edited with { Explanation = "Nothing fails." });

        Assert.Equal("Nothing fails.", explanation.Text);
    }

    [Fact]
    public void The_form_removes_the_explanation_only_if_it_changes_what_is_simulated()
    {
        var draft = new ExperimentDraft(new ScenarioDraft(Question.Text), () => { });

        Assert.Null(draft.Apply(draft.File with { Repeat = 20, Title = "Mine", Charts = ["put_p99_ms"] }));
        Assert.Equal(Original.Explanation, ExperimentExplanation.Open(draft.File, [Question]).Text);

        Assert.Null(draft.ReplaceFault(draft.File.Faults[0] with { For = TimeSpan.FromSeconds(3) }));
        Assert.DoesNotContain("explanation", draft.Source.Text, StringComparison.Ordinal);
    }

    [Fact]
    public void An_explanation_does_not_change_the_key_of_a_run() =>
        Assert.Equal(PreviewRunKey.HashSetup(Original with { Explanation = "" }), PreviewRunKey.HashSetup(Original));
}
