using Bunit;
using DynamoKv.Web.Sessions.Library;
using DynamoKv.Web.UI.Experiments.Editing;
using DynamoKv.Web.UI.Experiments.Page;
using DynamoKv.Web.UI.Experiments.Page.Faults;
using DynamoKv.Web.UI.Experiments.Page.Setup;
using DynamoKv.Web.UI.Experiments.Scenarios;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Web;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.UI.Experiments;

/// <summary>Tests the buttons of the experiment page's form and of its faults.</summary>
public sealed class SetupFormTests : ComponentTestBase
{
    [Theory]
    [InlineData(NewExperiment.Text, "Protocol: As real nodes")]
    [InlineData(NewScenarioTemplate.Text, "Protocol: As real nodes")]
    [InlineData("dynamokv: 1\nname: old\n", "Protocol: As in the paper")]
    public void The_form_shows_the_protocol(string text, string label) =>
        Assert.Single(RenderForm(Open(text)).FindAll($"button[aria-label='{label}']"));

    [Theory]
    [InlineData("Compare: Write quorum (W)", "Client retries")]
    [InlineData("More settings", "Retries: 0", "3")]
    public async Task Retries_show_the_timeout_that_they_add(params string[] buttons)
    {
        var form = RenderForm(Open(NewExperiment.Text));
        Assert.Empty(form.FindAll("[role=note]"));

        await ClickButtonsAsync(form, buttons);

        Assert.Contains("10 s", form.Find("[role=note]").TextContent, StringComparison.Ordinal);
    }

    [Slow]
    [Fact]
    public async Task Every_R_and_W_is_one_entry()
    {
        var form = RenderForm(Open(NewExperiment.Text));

        await ClickButtonsAsync(form, "Compare: Write quorum (W)", "Every R and W", "Quorums: N 3 · strict", "5");

        var entry = Assert.Single(form.FindAll(".compare-editor"));
        Assert.Contains(SetupText.SelectRows, entry.TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Sites_replace_a_comparison_of_racks()
    {
        var draft = Open(ScenarioLibrary.Create(null).Find("a-data-center-is-lost")!.Text);

        await ClickButtonsAsync(RenderForm(draft), "Nodes: 6", "Three sites", "70 ms", "Nodes: 6, three sites");

        Assert.Empty(draft.File.Sweep);
        Assert.Equal(["A", "B"], draft.File.Cluster.NodesOf("east").Select(node => node.Value));
        Assert.Equal("70ms", draft.Get(ExperimentSettings.SiteLatency));
    }

    [Fact]
    public async Task Comparing_hinted_handoff_offers_sloppy_quorums()
    {
        var draft = Open(NewExperiment.Text);

        await ClickButtonsAsync(RenderForm(draft), "Compare: Write quorum (W)", "Hinted handoff", SetupText.UseSloppy);

        Assert.Equal("true", draft.Get(ExperimentSettings.Sloppy));
    }

    [Fact]
    public async Task A_crash_can_be_changed_to_a_pause()
    {
        var lane = BunitContext.Render<FaultLane>(with => with.Add(one => one.Draft, Open(NewExperiment.Text)));

        await ClickButtonsAsync(lane, "+ Add a fault", "Crash", "C crashes for 10 s", "Change to a pause");

        Assert.Equal("C pauses for 10 s", Assert.Single(lane.FindAll(".fault-label")).TextContent);
        Assert.Empty(lane.FindAll(".fault-popover"));
    }

    [Slow]
    [Fact]
    public async Task A_refused_time_stays_in_its_field_until_it_is_corrected()
    {
        var lane = BunitContext.Render<FaultLane>(with => with.Add(one => one.Draft, Open(NewExperiment.Text)));
        await ClickButtonsAsync(lane, "+ Add a fault", "Crash", "C crashes for 10 s");

        await lane.Find(".fault-times input").ChangeAsync(new ChangeEventArgs { Value = "12x" });
        Assert.Single(lane.FindAll(".fault-form .fault-error"));
        Assert.Equal("12x", lane.Find(".fault-times input").GetAttribute("value"));

        await lane.Find(".fault-times input").ChangeAsync(new ChangeEventArgs { Value = "12s" });
        Assert.Empty(lane.FindAll(".fault-error"));
        Assert.Equal("12s", lane.Find(".fault-times input").GetAttribute("value"));
    }

    [Fact]
    public async Task No_link_is_copied_while_the_yaml_has_errors()
    {
        var draft = Open(NewExperiment.Text);
        draft.Source.UpdateText(NewExperiment.Text + "nonsense: 1\n");
        var menu = BunitContext.Render<ExperimentShareMenu>(with => with.Add(one => one.Draft, draft));

        await ClickButtonsAsync(menu, ExperimentPageText.Share, ExperimentPageText.CopyLink);

        var notice = Assert.Single(BunitContext.Services.GetRequiredService<MudBlazor.ISnackbar>().ShownSnackbars);
        Assert.Equal(ExperimentPageText.LinkInvalid, notice.Message);
    }

    private static ExperimentDraft Open(string text) => new(new ScenarioDraft(text), () => { });

    // The page renders the form again after each edit.
    private static async Task ClickButtonsAsync<T>(IRenderedComponent<T> form, params string[] names)
        where T : IComponent
    {
        foreach (var name in names)
        {
            var button = Assert.Single(
                form.FindAll("button"), one => (one.GetAttribute("aria-label") ?? one.TextContent.Trim()) == name);
            await button.ClickAsync(new MouseEventArgs());
            form.Render();
        }
    }

    private IRenderedComponent<SetupForm> RenderForm(ExperimentDraft draft) =>
        BunitContext.Render<SetupForm>(with => with.Add(one => one.Draft, draft));
}
