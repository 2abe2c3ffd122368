// Tests the Lab's log view.
using Bunit;
using DynamoKv.Engine.Projections.Entries;
using DynamoKv.Web.UI.Lab.Controls;
using DynamoKv.Web.UI.Views;
using DynamoKv.Web.UI.Views.Flow;
using DynamoKv.Web.UI.Views.Log;

namespace DynamoKv.Tests.UI.Views;

public sealed class LogViewTests : ViewTestBase
{
    [Slow]
    [Fact]
    public void Search_matches_a_full_scan_at_200_random_cursor_positions()
    {
        AdvanceTicks(120);
        var filters = new[]
        {
            new EntryFilter { Kind = EntryKind.Message }, new EntryFilter { Node = new("B") }, new EntryFilter { Key = Engine.Primitives.Key.Of("cart:bob") },
            new EntryFilter { Text = "acknowledged" }, new EntryFilter { Kind = EntryKind.Storage, Node = new("C") },
        };
        var search = new LogSearch();
        var (turn, before, texts) = (0, Session.SnapshotAt(0), new Dictionary<long, string>());
        foreach (var entry in Session.ReadLog(1, (int)Session.LastEvent))
        {
            var after = before.Apply(entry);
            (texts[entry.Number], before) = (LogSearchText.Format(entry, before, after), after);
        }

        foreach (var cursor in SampleEventNumbers(200, seed: 4))
        {
            var filter = filters[turn++ / 3 % filters.Length];
            var expected = Session.ReadLog(1, (int)cursor).Where(
                entry => filter.Fits(entry, number => LogSearch.FindEntry(Session, number), one => texts[one.Number]));
            Assert.Equal(expected.Reverse(), search.Search(Session, filter, cursor).Entries);
        }
    }

    [Fact]
    public void A_key_filter_can_keep_the_captions_that_belong_to_no_request()
    {
        var snapshot = GetLatestContext().Snapshot;
        var key = Engine.Primitives.Key.Of("cart:bob");
        Engine.Projections.Caption[] captions =
            [new(1, snapshot.Now, Engine.Projections.CaptionTone.Fault, "A marks B as down.", null)];

        Assert.Empty(LogCaptionGroup.Create(captions, snapshot, key));
        Assert.Single(LogCaptionGroup.Create(captions, snapshot, key, includesKeyless: true));
    }

    [Fact]
    public void The_log_shows_a_keys_latest_request_even_if_the_page_has_no_captions_for_it()
    {
        var key = Snapshot.Operations.Last(operation => operation.Response is not null).Key;
        var context = GetLatestContext(new Selection { Key = key });
        Engine.Projections.Caption unrelated =
            new(context.Cursor, context.Now, Engine.Projections.CaptionTone.Fault, "A marks B as down.", null);

        var afterJump = Render(context with { State = context.State with { Captions = [unrelated] } });

        Assert.DoesNotContain(LogText.ActivityEmpty, afterJump.Markup, StringComparison.Ordinal);
        Assert.Equal(Render(context).Find(".view-now").TextContent, afterJump.Find(".view-now").TextContent);
    }

    [Fact]
    public void The_log_groups_events_by_request_by_default()
    {
        var context = GetLatestContext();
        var view = Render(context);

        var captioned = context.State.Captions.Select(caption => $"{caption.EventNumber}").ToArray();
        Assert.NotEmpty(captioned);
        Assert.Equal(captioned.Order(), GetEventNumbers(view).Order());
        Assert.All(view.FindAll("tbody:not(.is-alone)"), requestGroup =>
        {
            var numbers = requestGroup.QuerySelectorAll("tr[data-number]").Select(row => long.Parse(row.GetAttribute("data-number")!, CultureInfo.InvariantCulture)).ToArray();
            Assert.Equal(numbers.Order(), numbers);
            Assert.Single(numbers.Select(number => context.State.Captions.First(caption => caption.EventNumber == number).Operation).Distinct());
        });
        Assert.Matches($"^(get|put|delete) [^ ]+ ({FlowText.Succeeded}|{FlowText.InProgress}|{FlowText.Failed}|{FlowText.Unknown})", view.Find("th[scope=rowgroup]").TextContent);
    }

    [Fact]
    public void Values_are_rendered_as_value_labels()
    {
        var view = Render(GetLatestContext());
        var captioned = view.FindAll("tr[data-number] .log-what")
            .First(
                line =>
                    line.TextContent.Contains("request to write", StringComparison.Ordinal)
                        && line.QuerySelector(".value-chip") is not null);
        Assert.Contains($"write {captioned.QuerySelector(".value-chip")!.TextContent} to ", captioned.TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public void Selecting_a_key_filters_the_log_until_the_filter_is_cleared()
    {
        var context = GetLatestContext(new Selection { Key = Engine.Primitives.Key.Of("cart:bob") });
        var view = Render(context);
        // The status line shows the outcome of the newest request.
        Assert.Contains(view.Find("p[role=status]").TextContent, view.Find(".log-story").TextContent, StringComparison.Ordinal);
        Assert.Contains("cart:bob", view.Find("p[role=status]").TextContent, StringComparison.Ordinal);
        Assert.Equal("cart:bob", view.Find(".log-filter input").GetAttribute("value"));
        Assert.All(view.FindAll("th[scope=rowgroup]"), head => Assert.Contains(" cart:bob ", head.TextContent, StringComparison.Ordinal));

        view.Find(".log-filter .link-button").Click();
        Assert.Equal(context.State.Captions.Count, GetEventNumbers(view).Length);

        var idle = Render(GetLatestContext(new Selection { Key = Engine.Primitives.Key.Of("cart:nobody") }));
        Assert.Equal(LogText.ActivityEmpty, idle.Find(".log-story tbody").TextContent.Trim());
        idle.Find(".log-filter input[type=checkbox]").Change(true); // Show the whole log regardless of the selection.
        Assert.NotEmpty(GetEventNumbers(idle));
    }

    [Fact]
    public void The_show_all_option_lists_every_event_newest_first()
    {
        var view = RenderWithAllEvents(GetContextAt(60));
        Assert.Equal(TextTemplate.Format(LogText.CountAll, 60), view.Find("p[role=status]").TextContent);
        var numbers = view.FindAll("tr[data-number]").Select(row => row.GetAttribute("data-number")).ToArray();
        Assert.NotEmpty(numbers);
        Assert.Equal(Enumerable.Range(0, numbers.Length).Select(index => $"{60 - index}"), numbers);
    }

    [Fact]
    public void A_selected_event_also_shows_its_raw_text()
    {
        var entered = Session.ReadLog(1, (int)Session.LastEvent).Last(entry => entry.What is TraceEvent.RequestEntered);
        var captioned = Engine.Projections.Narration.Of(entered, Session.SnapshotAt(entered.Number - 1))!.Text;

        string GetRowText(long? chosen) =>
            RenderWithAllEvents(GetContextAt(entered.Number, new Selection { Event = chosen }))
                .Find($"tr[data-number='{entered.Number}'] .log-what").TextContent.Trim();

        Assert.Equal(captioned, GetRowText(chosen: null));
        Assert.Matches($"^{System.Text.RegularExpressions.Regex.Escape(captioned)}\\s*request entered ", GetRowText(entered.Number));
    }

    [Fact]
    public async Task Clicking_an_event_number_or_a_cause_seeks_to_that_event()
    {
        var view = RenderWithAllEvents(GetLatestContext());
        await view.ChooseAsync(LogText.Kind, "Request");
        Assert.All(view.FindAll("tr[data-number]"), row => Assert.Contains("requests", row.Children[4].TextContent, StringComparison.Ordinal));
        var (number, cause) = (FindRowButton(view, 1).TextContent, FindRowButton(view, 6).TextContent);
        FindRowButton(view, 1).Click();
        FindRowButton(view, 6).Click();
        Assert.Equal([number, cause], Host.SeekTargets.Select(sought => $"{sought}"));
    }

    /// <summary>Finds the first event that has a cause and returns its button in the given column.</summary>
    private static AngleSharp.Dom.IElement FindRowButton(IRenderedComponent<LogView> view, int column) => view.FindAll("tr[data-number]")
        .First(row => row.Children[6].QuerySelector("button") is not null).Children[column].QuerySelector("button")!;

    [Fact]
    public void The_log_can_be_limited_to_the_causes_of_the_selected_event()
    {
        var answer = Session.ReadLog(1, (int)Session.LastEvent).First(entry => entry.What is TraceEvent.ClientAnswered);
        var view = Render(GetLatestContext(new Selection { Event = answer.Number }));
        view.FindAll(".log-chosen button")[0].Click();
        var expected = EntryFilter.CausesOf(answer, number => LogSearch.FindEntry(Session, number)).Select(entry => $"{entry.Number}");
        Assert.Equal(expected, view.FindAll("tr[data-number]").Select(row => row.GetAttribute("data-number")));
    }

    [Fact]
    public void Undelivered_background_messages_share_one_row_and_do_not_displace_requests()
    {
        var run = Harness.Runs.Create(
            Engine.Scenarios.ScenarioReader.Require(
                "dynamokv: 1\nname: quiet\nuntil: 10m\ncluster: { anti_entropy: off }\nworkload: { clients: 2, stop: 2s }\n"),
            seed: null);
        run.Controls!.AdvanceTo(Instant.After(TimeSpan.FromSeconds(4)), TestContext.Current.CancellationToken);
        run.Controls.Apply(new CrashAction(new NodeId("D"), CrashLoss.Memory));
        run.Controls.AdvanceTo(Instant.After(TimeSpan.FromSeconds(200)), TestContext.Current.CancellationToken);
        var losses = run.ReadLog(1, int.MaxValue).Count(entry => entry.What is WorldEvent.MessageDropped);
        Assert.True(losses > Web.UI.Views.LogCursor.MaxCaptions, $"Only {losses} messages were lost.");
        using var viewer = new Web.UI.Player.Runs.RunViewer(run, Harness.Time, run.LastEvent);

        var view = Render(new ViewContext(run, viewer.State, Selection.None, Host));

        Assert.EndsWith("→ D.", Assert.Single(view.FindAll(".log-undelivered")).TextContent, StringComparison.Ordinal);
        Assert.InRange(viewer.State.Captions.Count(caption => caption.UndeliveredRoute is not null), 1, 4);
        Assert.Contains(viewer.State.Captions, caption => caption.UndeliveredRoute is null);
    }

    [Fact]
    public void Clock_times_run_in_one_direction_and_steps_within_a_request_show_offsets()
    {
        Harness.Controls.Apply(new CrashAction(new NodeId("D"), CrashLoss.Memory));
        AdvanceTicks(100);
        var context = GetLatestContext();

        var rows = Render(context).FindAll("tr[data-number]")
            .ToLookup(row => row.QuerySelector(".log-time")!.TextContent.Trim().StartsWith('+'));

        var times = rows[false].Select(row => context.State.Captions
            .Single(caption => $"{caption.EventNumber}" == row.GetAttribute("data-number")).At).ToArray();
        Assert.True(times.Length > 2 && rows[true].Any(), "The log should list several requests.");
        Assert.Equal(times.OrderDescending(), times);
    }

    [Slow]
    [Fact]
    public void A_lost_message_names_its_sender_and_receiver()
    {
        Harness.Controls.Apply(new CrashAction(new NodeId("D"), CrashLoss.Memory));
        AdvanceTicks(100);
        var entry = Session.ReadLog(1, int.MaxValue).Last(entry => entry.What is WorldEvent.MessageDropped);
        var lost = (WorldEvent.MessageDropped)entry.What;
        var (route, context) = ($"{lost.Sender} → D", GetContextAt(entry.Number, new Selection { Message = lost.Number }));

        var row = RenderWithAllEvents(context).Find($"tr[data-number='{entry.Number}']");
        var inspected = SelectionInspector.BuildSections(Session, context.Snapshot, null, context.Selection);
        var flow = BunitContext.Render<SpaceTimeView>(with => with.Add(it => it.Context, context));
        flow.Find("input[type=checkbox]").Change(true);

        Assert.Equal(route, row.Children[3].TextContent);
        Assert.Contains(Assert.Single(inspected).Properties, property => property.Value == route);
        Assert.Contains(route, flow.Find($".flow-word[data-of='{lost.Number}']").TextContent, StringComparison.Ordinal);
    }

    private static string[] GetEventNumbers(IRenderedComponent<LogView> view) =>
        [.. view.FindAll("tr[data-number]").Select(row => row.GetAttribute("data-number")!)];

    private IRenderedComponent<LogView> RenderWithAllEvents(ViewContext context)
    {
        var view = Render(context);
        view.Find(".log-filter input[type=checkbox]").Change(true);
        return view;
    }

    private IRenderedComponent<LogView> Render(ViewContext context) =>
        BunitContext.Render<LogView>(with => with.Add(it => it.Context, context));
}
