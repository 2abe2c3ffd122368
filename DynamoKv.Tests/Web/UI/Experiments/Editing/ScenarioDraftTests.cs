// Tests that a scenario draft keeps its text and its form in sync.
using DynamoKv.Engine.Scenarios;
using DynamoKv.Web.Sessions.Library;
using DynamoKv.Web.UI.Experiments.Editing;
using DynamoKv.Web.UI.Experiments.Scenarios;

namespace DynamoKv.Tests.UI.Experiments.Editing;

public sealed class ScenarioDraftTests
{
    private readonly ScenarioDraft _draft = new(NewScenarioTemplate.Text);

    [Fact]
    public void A_new_draft_is_valid_and_has_no_unsaved_changes()
    {
        Assert.Empty(_draft.ParseResult.Problems);
        Assert.Equal(_draft.Text, _draft.SavedText);
    }

    [Fact]
    public void Editing_the_text_updates_the_form()
    {
        _draft.UpdateText(_draft.Text.Replace("seed: 42", "seed: 7", StringComparison.Ordinal));

        Assert.Equal(7ul, _draft.FormModel!.Seed);
        Assert.NotEqual(_draft.Text, _draft.SavedText);
    }

    [Fact]
    public void Editing_the_form_updates_the_text()
    {
        var revision = _draft.Revision;
        _draft.ApplyFormEdit(file => file with { Until = TimeSpan.FromSeconds(33) });

        Assert.Contains("\nuntil: 33s\n", _draft.Text, StringComparison.Ordinal);
        Assert.StartsWith("# A scenario", _draft.Text, StringComparison.Ordinal);
        Assert.Equal(_draft.FormModel, ScenarioReader.Require(_draft.Text), AreEquivalent);
        Assert.NotEqual(revision, _draft.Revision);
    }

    [Theory]
    [InlineData("---\ndynamokv: 2\nname: x\nuntil: 20s\n")]
    [InlineData("  dynamokv: 2\n  name: x\n  until: 20s\n")]
    public void The_form_can_edit_text_that_starts_with_a_document_marker_or_an_indent(string text)
    {
        var draft = new ScenarioDraft(text);
        draft.ApplyFormEdit(file => file with { Until = TimeSpan.FromSeconds(33) });
        Assert.Equal(TimeSpan.FromSeconds(33), ScenarioReader.Require(draft.Text).Until);
    }

    [Fact]
    public void Editing_the_form_preserves_the_formatting_of_other_sections()
    {
        var draft = new ScenarioDraft("""
            dynamokv: 2
            name: x

            # Why so long?
            until: 20s   # a while
            settle: 30s
            cluster: # the usual one
              nodes:
                - A
                - B
                - C
            # the end
            """);
        draft.ApplyFormEdit(file => file with { Until = TimeSpan.FromSeconds(9), Seed = 7 });

        Assert.Equal("""
            dynamokv: 2
            name: x
            seed: 7

            # Why so long?
            until: 9s
            settle: 30s
            cluster: # the usual one
              nodes:
                - A
                - B
                - C
            network:
              bandwidth: 1Gbit/s
            # the end

            """, draft.Text);
        draft.ApplyFormEdit(file => file with { Seed = new ScenarioFile().Seed, Cluster = new ScenarioFile().Cluster });
        Assert.EndsWith("until: 9s\nsettle: 30s\nnetwork:\n  bandwidth: 1Gbit/s\n# the end\n", draft.Text, StringComparison.Ordinal);
    }

    [Fact]
    public void Editing_the_form_converts_json_text_to_yaml()
    {
        var draft = new ScenarioDraft("""{ "dynamokv": 2, "name": "x", "until": "20s" }""");
        draft.ApplyFormEdit(file => file with { Seed = 7 });

        Assert.Equal("dynamokv: 2\nname: x\nseed: 7\nuntil: 20s\nnetwork:\n  bandwidth: 1Gbit/s\n", draft.Text);
    }

    [Fact]
    public void Editing_the_form_converts_format_1_and_keeps_its_meaning_and_comments()
    {
        var draft = new ScenarioDraft("# Mine\ndynamokv: 1\nname: x\nuntil: 20s # a while\n");
        draft.ApplyFormEdit(file => file with { Seed = 7 });

        Assert.Equal(
            "# Mine\ndynamokv: 2\nname: x\nseed: 7\nuntil: 20s # a while\n"
                + "cluster:\n  profile: plain\n  slow_nodes_queue: true\n",
            draft.Text);
    }

    [Fact]
    public void Errors_in_the_text_lock_the_form()
    {
        _draft.UpdateText(_draft.Text + "nonsense: 1\n");
        Assert.False(_draft.IsFormEnabled);
        Assert.Equal("my-scenario", _draft.FormModel!.Name);
        var text = _draft.Text;
        _draft.ApplyFormEdit(file => file with { Seed = 1 });
        Assert.Equal(text, _draft.Text);
    }

    [Slow]
    [Fact]
    public void Every_built_in_scenario_round_trips_through_the_form() => Assert.All(
        BuiltInScenarios.Default.All,
        entry =>
        {
            var draft = new ScenarioDraft(entry.Text);
            draft.ApplyFormEdit(file => file);
            Assert.Equal(entry.ParseResult.File, draft.ParseResult.File, AreEquivalent);
        });

    [Fact]
    public void The_oldest_draft_is_evicted_when_the_limit_is_exceeded()
    {
        var drafts = new ScenarioDraftCache();
        var first = drafts.GetOrCreate("s0", () => NewScenarioTemplate.Text);
        Assert.Same(first, drafts.GetOrCreate("s0", () => throw new InvalidOperationException("The draft should already exist.")));
        foreach (var number in Enumerable.Range(1, ScenarioDraftCache.MaxCount))
        {
            drafts.GetOrCreate($"s{number}", () => NewScenarioTemplate.Text);
        }

        Assert.NotSame(first, drafts.GetOrCreate("s0", () => NewScenarioTemplate.Text));
    }

    // Compares the serialized text, because the records compare their arrays by reference.
    private static bool AreEquivalent(ScenarioFile? one, ScenarioFile? other) => ScenarioWriter.Write(one!) == ScenarioWriter.Write(other!);
}
