using AngleSharp.Dom;
using Bunit;
using DynamoKv.Engine.Lessons.Steps;
using DynamoKv.Web.UI.Course.Lessons.Figures;

namespace DynamoKv.Tests.UI.Course.Lessons;

/// <summary>Checks the figures in which the student chooses quorum members, crashes nodes or changes Merkle leaves.</summary>
public sealed class FigureToggleTests : ComponentTestBase
{
    [Slow]
    [Fact]
    public void The_read_returns_the_new_value_exactly_if_the_chosen_sets_share_a_replica()
    {
        foreach (var position in Enumerable.Range(0, ReplicaFigures.Quorums.LastPosition + 1))
        {
            var (written, read) = (position & 0b111, position >> 3);
            var canvas = ReplicaFigures.Quorums.Draw(position);

            var expected = written == 0 || read == 0 ? FigureText.EmptyQuorum
                : (written & read) == 0 ? "miss each other. The read returns the old value"
                : int.PopCount(position) > 3 ? "always overlap. The read returns the new value"
                : "by chance. The read returns the new value";
            Assert.Contains(expected, canvas.Result, StringComparison.Ordinal);
            Assert.Equal(
                Enumerable.Range(0, 3).Select(bit => IdeaFigure.IsOn(written, bit) ? "new" : "old"),
                canvas.Rows.Take(3).Select(row => row.Value[..3]));
        }
    }

    [Fact]
    public void A_write_goes_to_the_first_three_healthy_nodes_of_the_preference_list()
    {
        foreach (var crashed in Enumerable.Range(0, RoutingFigures.PreferenceList.LastPosition + 1))
        {
            var healthy = "DCBAE".Where((_, bit) => !IdeaFigure.IsOn(crashed, bit)).Take(3).ToArray();

            Assert.EndsWith(
                healthy.Length < 3 ? FigureText.TooFewHealthy : $": {string.Join(", ", healthy)}.",
                RoutingFigures.PreferenceList.Draw(crashed).Result, StringComparison.Ordinal);
        }
    }

    [Fact]
    public void Exactly_the_hashes_that_cover_a_changed_key_change()
    {
        foreach (var keys in Enumerable.Range(0, MerkleFigures.Tree.LastPosition + 1))
        {
            var changed = Enumerable.Range(0, 8).Where(bit => IdeaFigure.IsOn(keys, bit))
                .SelectMany(bit => Enumerable.Range(0, 4).Select(level => (8 + bit) >> level)).Distinct().Count();

            Assert.StartsWith($"{changed} of the 15", MerkleFigures.Tree.Draw(keys).Result, StringComparison.Ordinal);
        }
    }

    [Fact]
    public void The_pointer_and_the_keyboard_choose_the_members_of_the_quorums()
    {
        var view = Render(FigureKind.Quorums);
        Assert.Equal(["Write to A", "Write to B", "Read from B", "Read from C"], ReadPressed(view));

        FindToggle(view, "Write to B").Click();
        FindToggle(view, "Read from A").KeyDown("Enter");
        FindToggle(view, "Read from A").KeyDown(" ");
        FindToggle(view, "Read from C").KeyDown("Tab");

        Assert.Equal(["Write to A", "Read from B", "Read from C"], ReadPressed(view));
        Assert.Contains("returns the old value", view.Find("[role=status]").TextContent, StringComparison.Ordinal);
        Assert.Equal("group", view.Find("svg.picture").GetAttribute("role")); // An image would hide its buttons.
        Assert.Empty(view.FindAll("input[type=range]"));
    }

    [Fact]
    public void Several_leaves_can_be_changed_in_the_picture_and_in_the_table_view()
    {
        var view = Render(FigureKind.MerkleTree);

        FindToggle(view, "Change k8").Click();
        view.Find(".figure-control button").Click();
        view.FindAll(".figure-toggles input")[3].Change(true);

        Assert.Equal(
            ["k1 to k8", "k1 to k4", "k5 to k8", "k3 to k4", "k7 to k8", "k3", "k4", "k8"],
            view.FindAll("th").Select(name => name.TextContent["Hash of ".Length..]));
        view.Find(".figure-control button").Click();
        Assert.Equal(["Change k3", "Change k4", "Change k8"], ReadPressed(view));
    }

    private static IElement FindToggle(IRenderedComponent<FigureView> view, string name) =>
        view.Find($"[role=button][tabindex='0'][aria-label='{name}']");

    private static IEnumerable<string?> ReadPressed(IRenderedComponent<FigureView> view) =>
        view.FindAll("[aria-pressed=true]").Select(toggle => toggle.GetAttribute("aria-label"));

    private IRenderedComponent<FigureView> Render(FigureKind kind) => BunitContext.Render<FigureView>(
        with => with.Add(view => view.Step, new LessonStep.Demonstration(TimeSpan.Zero) { Figure = kind }));
}
