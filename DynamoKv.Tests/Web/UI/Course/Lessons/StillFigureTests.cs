using System.Text.Json;
using Bunit;
using DynamoKv.Client.Mergeable;
using DynamoKv.Engine.Lessons.Steps;
using DynamoKv.Tests.Lessons;
using DynamoKv.Web.UI.Course.Lessons.Figures;

namespace DynamoKv.Tests.UI.Course.Lessons;

/// <summary>Compares the figures that have no slider with the engine's version rules and the client's set.</summary>
public sealed class StillFigureTests : ComponentTestBase
{
    [Fact]
    public void The_truncated_clock_makes_a_sibling_of_a_version_that_a_whole_clock_supersedes()
    {
        var rows = TruncatedClockFigure.Figure.Draw(0).Rows;

        Assert.Equal(("old", "milk, with the clock [(A,1),(B,1),(C,1)]"), rows[0]);
        Assert.Equal(("new", "milk, tea, with the clock [(B,1),(C,1),(D,1)]"), rows[1]);
        Assert.Equal(["milk", "milk, tea"], rows.Skip(2).Select(row => row.Value));
        Assert.Equal(["milk", "milk, tea"], ReadAfterFourWrites(VersionRules.PlainClocks(truncateAt: 4)));
        Assert.Equal(["milk, tea"], ReadAfterFourWrites(VersionRules.For(VersionMode.VectorClock)));
    }

    [Fact]
    public void The_carts_of_the_removal_figure_are_those_of_the_clients_set()
    {
        var cart = ObservedRemoveSet.Empty.Add("a", "milk");
        var (laptop, phone) = (cart.Remove("milk"), cart.Add("b", "eggs"));
        string[][] expected =
        [
            GetTaggedItems(cart),
            GetTaggedItems(laptop),
            GetTaggedItems(phone),
            [.. laptop.Elements.Union(phone.Elements).Order(StringComparer.Ordinal)],
            GetTaggedItems(laptop.Merge(phone)),
        ];

        var shown = LastingRemovalFigure.Figure.Draw(0).Rows.Select(row => row.Value.Split(", ")
            .Where(item => item != FigureText.EmptyCart).Order(StringComparer.Ordinal).ToArray());

        Assert.Equal(expected, shown);
    }

    [Theory]
    [InlineData("versions-that-disagree", "truncation")]
    [InlineData("siblings-and-a-final", "lasting-removal")]
    [InlineData("siblings-and-a-final", "linearizability")]
    public void A_still_figure_has_no_slider_and_no_task(string lesson, string id)
    {
        var step = LessonFiles.Load(lesson).Steps.Single(one => one.Id == id);

        var view = BunitContext.Render<FigureView>(parameters => parameters.Add(figure => figure.Step, step));

        Assert.IsType<LessonStep.Demonstration>(step);
        Assert.NotEmpty(view.FindAll("svg .slip"));
        Assert.Empty(view.FindAll("input"));
    }

    private static string[] ReadAfterFourWrites(VersionRules rules)
    {
        List<SiblingSet> states = [SiblingSet.Empty];
        foreach (var node in (string[])["A", "B", "C", "D"])
        {
            states.Add(rules.Put(
                states[^1], states[^1].Context, WriteContent.Text(node == "D" ? "milk, tea" : "milk"), false,
                new Dot(new VersionActor(new NodeId(node), 1), 1), Instant.After(TimeSpan.FromSeconds(states.Count))));
        }

        return [.. rules.Merge(states[^2], states[^1]).Siblings.Select(sibling => sibling.ValueAsText())];
    }

    private static string[] GetTaggedItems(ObservedRemoveSet set)
    {
        using var json = JsonDocument.Parse(set.ToJson());
        return
        [
            .. from element in json.RootElement.GetProperty("elements").EnumerateObject()
               from dot in element.Value.EnumerateObject()
               select $"{element.Name} ({dot.Name}{dot.Value})",
        ];
    }
}
