using AngleSharp.Dom;
using Bunit;
using DynamoKv.Engine.Projections.Entries;
using DynamoKv.Web.UI.Player.Runs;
using DynamoKv.Web.UI.Views;
using DynamoKv.Web.UI.Views.Log;

namespace DynamoKv.Tests.UI.Views;

/// <summary>Tests that the search finds the text of the rendered log, in a run with many kinds of event.</summary>
public sealed class LogSearchPropertyTests : ViewTestBase
{
    private readonly DeterministicRandom _random = new(11);

    [Slow]
    [Fact]
    public void Any_part_of_any_cell_finds_its_event()
    {
        var run = CreateVariedRun();
        var samples = run.ReadLog(1, (int)run.LastEvent).GroupBy(entry => entry.What.GetType())
            .Select(entries => entries.ElementAt(_random.NextInt32(entries.Count()))).ToArray();
        Assert.True(samples.Length >= 20, $"The log has only {samples.Length} types of event.");
        foreach (var number in samples.Select(entry => entry.Number))
        {
            var view = Render(run, number);
            view.Find(".log-filter input[type=checkbox]").Change(true);
            foreach (var text in view.Find($"tr[data-number='{number}']").Children.Skip(1).SelectMany(ChooseTexts))
            {
                var found = new LogSearch().Search(run, new EntryFilter { Text = text }, number, scanLimit: 40);
                Assert.True(found.Entries.Any(entry => entry.Number == number), $"'{text}' misses event {number}.");
            }
        }
    }

    [Slow]
    [Fact]
    public async Task Any_part_of_the_recent_activity_finds_an_event()
    {
        var run = CreateVariedRun();
        var cursor = run.ReadLog(1, (int)run.LastEvent).Last(entry => entry.What is WorldEvent.MessageDropped).Number;
        var view = Render(run, cursor);
        string[] selectors = ["th[scope=rowgroup]", ".log-time", ".log-what", ".log-undelivered"];
        var cells = selectors.Select(selector => view.FindAll(selector).ToArray()).ToArray();
        Assert.DoesNotContain(0, cells.Select(kind => kind.Length));

        foreach (var text in cells.SelectMany(kind => kind.Take(6)).SelectMany(ChooseTexts).Distinct().ToArray())
        {
            await SearchAsync(view, text);
            Assert.True(view.FindAll(".log-rows tr[data-number]").Count > 0, $"'{text}' finds nothing.");
        }

        await SearchAsync(view, "text that no event has");
        Assert.Empty(view.FindAll("tr[data-number]"));
    }

    [Fact]
    public async Task A_result_shows_the_caption_that_matched()
    {
        var view = Render(Session, Session.LastEvent);

        await SearchAsync(view, " Request  to write ");

        Assert.NotEmpty(view.FindAll(".log-rows .log-what"));
        Assert.All(
            view.FindAll(".log-rows .log-what"),
            cell => Assert.Contains("request to write", cell.TextContent, StringComparison.Ordinal));
    }

    private static Task SearchAsync(IRenderedComponent<LogView> view, string text) => view.InvokeAsync(() =>
        view.FindComponents<ViewTextField>().Single(field => field.Instance.Id == LogView.SearchFieldId)
            .Instance.ValueChanged.InvokeAsync(text));

    /// <summary>Returns a cell's text without the hidden name of its column, and a random part of that text.</summary>
    private string[] ChooseTexts(IElement cell)
    {
        var text = (cell.ClassList.Contains("log-cause") ? cell.LastElementChild! : cell).TextContent.Trim();
        if (cell.QuerySelector(".caption-sign") is { TextContent: [_, ..] sign })
        {
            text = text.Insert(sign.Length, " "); // The style sheet separates the sign from its caption.
        }

        var start = _random.NextInt32(text.Length);
        return [text, text.Substring(start, 1 + _random.NextInt32(text.Length - start))];
    }

    private IClusterSession CreateVariedRun()
    {
        var cluster = StartCluster(nodes: 5);
        var replicas = cluster.ReplicasOf("cart");
        cluster.Put("cart", "<b>Café</b>  & \"tea\"", via: "A");
        cluster.Crash(replicas[1]);
        cluster.Put("cart", "jam", via: replicas[0]);
        cluster.Restart(replicas[1]);
        cluster.Get("cart", via: replicas[2]);
        cluster.Advance(6);
        cluster.Partition(["A"], ["B", "C", "D", "E"]);
        cluster.Put("cart", "left", via: "A");
        cluster.Put("cart", "right", via: "B");
        cluster.Get("cart", via: "C");
        cluster.Advance(1);
        return cluster.Session;
    }

    private IRenderedComponent<LogView> Render(IClusterSession run, long cursor)
    {
        using var viewer = new RunViewer(run, Harness.Time, cursor);
        var context = new ViewContext(run, viewer.State, Selection.None, Host);
        return BunitContext.Render<LogView>(with => with.Add(it => it.Context, context));
    }
}
