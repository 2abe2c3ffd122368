// The log as a view.
using Bunit;
using DynamoKv.Engine.Projections.Entries;
using DynamoKv.Tests.Components.Views;
using DynamoKv.Web.Components.Logs;
using DynamoKv.Web.Components.Texts;
using DynamoKv.Web.Components.Views;

namespace DynamoKv.Tests.Components.Logs;

public sealed class LogViewTests : ViewBench
{
    [Slow]
    [Fact]
    public void A_search_finds_what_a_look_at_every_entry_finds_at_200_moments_forwards_and_back()
    {
        Play(120);
        var filters = new[]
        {
            new EntryFilter { Kind = EntryKind.Message }, new EntryFilter { Node = new("B") }, new EntryFilter { Key = Engine.Primitives.Key.Of("cart:bob") },
            new EntryFilter { Text = "acknowledged" }, new EntryFilter { Kind = EntryKind.Storage, Node = new("C") },
        };
        var search = new LogSearch();
        var turn = 0;
        foreach (var cursor in Moments(200, seed: 4))
        {
            var filter = filters[turn++ / 3 % filters.Length];
            var expected = Session.ReadLog(1, (int)cursor).Where(entry => filter.Fits(entry, number => LogSearch.Find(Session, number), LogSearch.LineOf));
            Assert.Equal(expected.Reverse(), search.At(Session, filter, cursor).Entries);
        }
    }

    [Fact]
    public void At_first_the_rows_are_what_sentences_tell_request_by_request()
    {
        var context = AtHead();
        var view = Render(context);

        var told = context.State.Captions.Select(caption => $"{caption.EventNumber}").ToArray();
        Assert.NotEmpty(told);
        Assert.Equal(told.Order(), Numbers(view).Order());
        Assert.All(view.FindAll("tbody:not(.is-alone)"), chapter =>
        {
            var numbers = chapter.QuerySelectorAll("tr[data-number]").Select(row => long.Parse(row.GetAttribute("data-number")!, CultureInfo.InvariantCulture)).ToArray();
            Assert.Equal(numbers.Order(), numbers);
            Assert.Single(numbers.Select(number => context.State.Captions.First(caption => caption.EventNumber == number).Operation).Distinct());
        });
        Assert.Matches($"^(get|put|delete) [^ ]+ ({FlowText.Succeeded}|{FlowText.Waits}|{FlowText.Failed}|{FlowText.Unknown})", view.Find("th[scope=rowgroup]").TextContent);
    }

    [Fact]
    public void A_value_is_the_slip_that_it_is_on_the_nodes()
    {
        var view = Render(AtHead());
        var told = view.FindAll("tr[data-number] .log-what").First(line => line.TextContent.Contains("request to write", StringComparison.Ordinal) && line.QuerySelector(".slip-word") is not null);
        Assert.Contains($"write {told.QuerySelector(".slip-word")!.TextContent} to ", told.TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public void A_chosen_key_stands_alone_until_all_are_asked_for()
    {
        var context = AtHead(new Selection { Key = Engine.Primitives.Key.Of("cart:bob") });
        var view = Render(context);
        Assert.Contains(view.Find("p[role=status]").TextContent, view.Find(".log-story").TextContent, StringComparison.Ordinal); // what came of the newest request
        Assert.Contains("cart:bob", view.Find("p[role=status]").TextContent, StringComparison.Ordinal);
        Assert.Equal("cart:bob", view.Find(".log-filter input").GetAttribute("value"));
        Assert.All(view.FindAll("th[scope=rowgroup]"), head => Assert.Contains(" cart:bob ", head.TextContent, StringComparison.Ordinal));

        view.Find(".log-filter .link-button").Click();
        Assert.Equal(context.State.Captions.Count, Numbers(view).Length);

        var idle = Render(AtHead(new Selection { Key = Engine.Primitives.Key.Of("cart:nobody") }));
        Assert.Equal(LogText.StoryEmpty, idle.Find(".log-story tbody").TextContent.Trim());
        idle.Find(".log-filter input[type=checkbox]").Change(true); // the whole log, whatever is chosen
        Assert.NotEmpty(Numbers(idle));
    }

    [Fact]
    public void Every_entry_is_one_press_away_the_newest_first()
    {
        var view = RenderAll(At(60));
        Assert.Equal(TextTemplate.Fill(LogText.CountAll, 60), view.Find("p[role=status]").TextContent);
        var numbers = view.FindAll("tr[data-number]").Select(row => row.GetAttribute("data-number")).ToArray();
        Assert.NotEmpty(numbers);
        Assert.Equal(Enumerable.Range(0, numbers.Length).Select(index => $"{60 - index}"), numbers);
    }

    [Fact]
    public void An_entry_is_a_sentence_where_one_tells_it_and_a_chosen_one_has_its_own_words_too()
    {
        var entered = Session.ReadLog(1, (int)Session.LastEvent).Last(entry => entry.What is TraceEvent.RequestEntered);
        var told = Engine.Projections.Narration.Of(entered, Session.SnapshotAt(entered.Number - 1))!.Text;

        string Words(long? chosen) => RenderAll(At(entered.Number, new Selection { Event = chosen })).Find($"tr[data-number='{entered.Number}'] .log-what").TextContent.Trim();

        Assert.Equal(told, Words(chosen: null));
        Assert.Matches($"^{System.Text.RegularExpressions.Regex.Escape(told)}\\s*request entered ", Words(entered.Number));
    }

    [Fact]
    public void A_filter_a_number_and_a_cause_work_on_click()
    {
        var view = RenderAll(AtHead());
        view.FindAll("select")[0].Change("Request");
        Assert.All(view.FindAll("tr[data-number]"), row => Assert.Contains("requests", row.Children[4].TextContent, StringComparison.Ordinal));
        var (number, cause) = (Button(view, 1).TextContent, Button(view, 6).TextContent);
        Button(view, 1).Click();
        Button(view, 6).Click();
        Assert.Equal([number, cause], Host.Sought.Select(sought => $"{sought}"));
    }

    /// <summary>A button of the first row that has a cause.</summary>
    private static AngleSharp.Dom.IElement Button(IRenderedComponent<LogView> view, int column) => view.FindAll("tr[data-number]")
        .First(row => row.Children[6].QuerySelector("button") is not null).Children[column].QuerySelector("button")!;

    [Fact]
    public void The_causes_of_a_chosen_entry_stand_alone()
    {
        var answer = Session.ReadLog(1, (int)Session.LastEvent).First(entry => entry.What is TraceEvent.ClientAnswered);
        var view = Render(AtHead(new Selection { Event = answer.Number }));
        view.FindAll(".log-chosen button")[0].Click();
        var expected = EntryFilter.CausesOf(answer, number => LogSearch.Find(Session, number)).Select(entry => $"{entry.Number}");
        Assert.Equal(expected, view.FindAll("tr[data-number]").Select(row => row.GetAttribute("data-number")));
    }

    private static string[] Numbers(IRenderedComponent<LogView> view) =>
        [.. view.FindAll("tr[data-number]").Select(row => row.GetAttribute("data-number")!)];

    private IRenderedComponent<LogView> RenderAll(ViewContext context)
    {
        var view = Render(context);
        view.Find(".log-filter input[type=checkbox]").Change(true);
        return view;
    }

    private IRenderedComponent<LogView> Render(ViewContext context) =>
        Page.Render<LogView>(with => with.Add(it => it.Context, context));
}
