// Tests the space-time diagram and its table view.
using System.Text.RegularExpressions;
using AngleSharp.Dom;
using Bunit;
using DynamoKv.Web.UI.Views;
using DynamoKv.Web.UI.Views.Flow;
using DynamoKv.Web.UI.Views.Flow.Geometry;

namespace DynamoKv.Tests.UI.Views.Flow;

public sealed class FlowViewTests : FlowViewTestBase
{
    /// <summary>The selectors of the CSS rules that dim a message.</summary>
    private static readonly string[] DimmingSelectors = [.. Regex
        .Matches(File.ReadAllText(Repository.GetPath("DynamoKv.Web/UI/wwwroot/lab.css")), @"^([^{}\n]*\.flow-message[^{}\n]*) \{[^}]*\bopacity: \.", RegexOptions.Multiline)
        .Select(rule => rule.Groups[1].Value)];

    [Fact]
    public void The_view_zooms_to_the_selected_request()
    {
        AdvanceTicks(100);
        var window = FlowLogWindow.Read(Harness.Main, Harness.Main.LastEvent, 300, isBackgroundShown: false);
        var facts = FlowDataBuilder.Build(window.InitialSnapshot, window.Entries, Harness.Main.Now, isBackgroundShown: false);
        Assert.All(facts.OperationBars.Where(bar => bar.To is not null), bar =>
        {
            var scene = FlowScene.Create(FlowCausalCones.MarkRelations(facts, Selection.None with { Operation = bar.Operation }), isCausal: false);
            var call = Assert.Single(scene.Operations, call => call.Bar.Operation == bar.Operation);
            Assert.InRange(call.X1, scene.InitialViewport.From, scene.InitialViewport.To);
            Assert.InRange(call.X2, scene.InitialViewport.From, scene.InitialViewport.To);
            Assert.True(scene.InitialViewport.Zoom > 2, $"{scene.InitialViewport}");
        });
    }

    [Fact]
    public void Selecting_a_request_dims_the_messages_of_other_requests()
    {
        AdvanceTicks(60);
        var window = FlowLogWindow.Read(Harness.Main, Harness.Main.LastEvent, 300, isBackgroundShown: false);
        var facts = FlowDataBuilder.Build(window.InitialSnapshot, window.Entries, Harness.Main.Now, isBackgroundShown: false);
        var requests = facts.Messages.Where(message => message.SentEvent > 0 && message.Operation is not null)
            .ToDictionary(message => $"{message.Number}", message => message.Operation);
        var chosen = requests.Values.First();

        var view = BunitContext.Render<SpaceTimeView>(with =>
            with.Add(it => it.Context, CreateContextAt(Harness.Main.LastEvent, new Selection { Operation = chosen })));

        var drawn = view.FindAll(".flow-message").Where(message => requests.ContainsKey(message.GetAttribute("data-message")!)).ToArray();
        Assert.Contains(drawn, IsDimmed);
        Assert.Contains(drawn, message => !IsDimmed(message));
        Assert.All(drawn, message => Assert.Equal(requests[message.GetAttribute("data-message")!] != chosen, IsDimmed(message)));
    }

    [Fact]
    public void The_caption_names_the_fallback_node_and_the_replica_it_replaces()
    {
        var crashed = new NodeId("C");
        Harness.Controls.Apply(new CrashAction(crashed, CrashLoss.Memory));
        AdvanceTicks(100);
        var ring = Harness.Main.PlacementAt(Harness.Main.LastEvent).Current;
        ImmutableArray<NodeId> GetPrimaryReplicas(Engine.Primitives.Key key) => ring.PreferenceListOf(key, 3);
        var (number, coordinating) = Harness.Main.ReadLog(1, (int)Harness.Main.LastEvent)
            .Select(entry => (entry.Number, What: entry.What as TraceEvent.Coordinating))
            .Last(one => one.What is { } what && GetPrimaryReplicas(what.Key).Contains(crashed) && !what.Replicas.Contains(crashed));
        var other = Assert.Single(coordinating!.Replicas.RemoveRange(GetPrimaryReplicas(coordinating.Key)));

        var context = CreateContextAt(number, new Selection { Operation = coordinating.Operation });
        var view = BunitContext.Render<SpaceTimeView>(with => with.Add(it => it.Context, context));
        Assert.Contains(" " + TextTemplate.Format(FlowText.LeadFallback, other, crashed), view.Find(".view-now").TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public void A_client_can_have_the_same_name_as_a_node()
    {
        AdvanceTicks(20);
        var node = new NodeId("B");
        var view = BunitContext.Render<SpaceTimeView>(
            with => with.Add(it => it.Context, CreateContextAt(Harness.Main.LastEvent)));
        Harness.Controls.Apply(
            new RequestAction(
                node,
                new ClientRequest.Get(
                    new OperationId(node, 1_000_000), DynamoKv.Engine.Primitives.Key.Of("tea"), RequestOptions.None),
                "A"));
        AdvanceTicks(5);
        view.Render(with => with.Add(it => it.Context, CreateContextAt(Harness.Main.LastEvent)));
        Assert.Equal(2, view.FindAll(".flow-names text").Count(name => name.TextContent.Trim() is "A" or "Client A"));
    }

    [Slow]
    [Fact]
    public void Every_diagram_element_has_a_row_in_the_table()
    {
        InjectFaults();
        foreach (var moment in SampleEventNumbers(60))
        {
            var diagram = BunitContext.Render<SpaceTimeView>(
                with => with.Add(view => view.Context, CreateContextAt(moment)));
            var table = BunitContext.Render<SpaceTimeView>(
                with => with.Add(view => view.Context, CreateContextAt(moment) with { IsTableView = true }));
            Assert.Equal(
                diagram.FindAll(".flow-message").Select(message => message.GetAttribute("data-message")),
                table.FindAll(".flow-row-message th").Select(number => number.TextContent.Trim()));
            Assert.Equal(diagram.FindAll(".flow-dot").Select(dot => dot.GetAttribute("data-event")), table.FindAll(".flow-row-mark a").Select(link => link.TextContent));
            Assert.Equal(diagram.FindAll(".flow-call").Count, table.FindAll(".flow-row-call").Count);
            Assert.Equal(diagram.FindAll(".flow-span").Count, table.FindAll(".flow-row-span").Count);
            Assert.Equal(diagram.FindAll(".flow-band").Count, table.FindAll(".flow-row-band").Count);
        }
    }

    [Fact]
    public void Message_labels_are_drawn_on_top_of_lines_and_dots()
    {
        InjectFaults();
        var diagram = BunitContext.Render<SpaceTimeView>(
            with => with.Add(view => view.Context, CreateContextAt(Harness.Main.LastEvent)));
        var isLabelInDrawOrder = diagram.Find(".flow-plot")
            .QuerySelectorAll(".flow-lane, .flow-drop-line, .flow-line, .flow-dot, .flow-word")
            .Select(one => one.ClassList.Contains("flow-word"))
            .ToArray();
        Assert.Contains(true, isLabelInDrawOrder);
        Assert.Equal(isLabelInDrawOrder.Order(), isLabelInDrawOrder);
    }

    [Fact]
    public void The_view_opens_on_the_last_operation_at_a_readable_zoom()
    {
        InjectFaults();
        foreach (var moment in SampleEventNumbers(60))
        {
            var window = FlowLogWindow.Read(Harness.Main, moment, 60, isBackgroundShown: false);
            var scene = FlowScene.Create(
                FlowDataBuilder.Build(
                    window.InitialSnapshot, window.Entries, Harness.Main.SnapshotAt(moment).Now,
                    isBackgroundShown: false),
                isCausal: false);
            if (scene.Operations.IsEmpty)
            {
                Assert.Equal(FlowViewport.Full, scene.InitialViewport);
                continue;
            }

            var part = scene.InitialViewport;
            var seen = scene.Operations.Where(call => call.X1 >= part.From && call.X2 <= part.To).ToArray();
            Assert.Contains(scene.Operations.MaxBy(call => call.X1), seen);
            var median = scene.Operations.Select(call => call.X2 - call.X1).Order().ElementAt(scene.Operations.Length / 2);
            var longest = Math.Max(median, seen.Max(call => call.X2 - call.X1));
            var isNew = longest < 1; // The only operation has just started.
            Assert.True(isNew || longest * part.Zoom > 0.05 * FlowScale.Width, "Too small to be read.");
        }
    }

    [Fact]
    public void The_initial_viewport_contains_the_selected_message()
    {
        InjectFaults();
        var window = FlowLogWindow.Read(Harness.Main, Harness.Main.LastEvent, 60, isBackgroundShown: false);
        var facts = FlowDataBuilder.Build(window.InitialSnapshot, window.Entries, Snapshot.Now, isBackgroundShown: false);
        var first = facts.Messages.First(message => message.SentEvent > 0);
        var scene = FlowScene.Create(FlowCausalCones.MarkRelations(facts, new Selection { Message = first.Number }), isCausal: false);
        var line = scene.MessageLines.Single(one => one.Message.Number == first.Number);
        Assert.InRange(line.X1, scene.InitialViewport.From, scene.InitialViewport.To);
        Assert.InRange(line.X2, scene.InitialViewport.From, scene.InitialViewport.To);
    }

    [Slow]
    [Fact]
    public async Task Thousands_of_messages_are_drawn_as_combined_svg_paths()
    {
        InjectFaults();
        Harness.Controls.SetSpeed(30);
        AdvanceTicks(20);
        var view = BunitContext.Render<SpaceTimeView>(
            with => with.Add(it => it.Context, CreateContextAt(Harness.Main.LastEvent)));
        view.Find("input[type=checkbox]").Change(true);
        await view.ChooseAsync(FlowText.Depth, "5000");

        var strands = view.FindAll(".flow-strands path");
        var drawn = strands.Sum(strand => int.Parse(strand.GetAttribute("data-count")!, CultureInfo.InvariantCulture));
        var facts = FlowLogWindow.Read(Harness.Main, Harness.Main.LastEvent, 5_000, true);
        Assert.Equal(FlowDataBuilder.Build(facts.InitialSnapshot, facts.Entries, Snapshot.Now, true).Messages.Length, drawn);
        Assert.True(drawn > FlowScene.MaxLines, $"Only {drawn} messages were sent.");
        Assert.Equal(drawn, strands.Sum(strand => strand.GetAttribute("d")!.Count(letter => letter == 'M')));
    }

    [Theory]
    [InlineData(380)]
    [InlineData(600)]
    public void The_lanes_fill_the_available_height(double height)
    {
        var window = FlowLogWindow.Read(Harness.Main, Harness.Main.LastEvent, 60, false);
        var data = FlowDataBuilder.Build(window.InitialSnapshot, window.Entries, Snapshot.Now, false);

        Assert.Equal(height, FlowScene.Create(data, isCausal: true, availableHeight: height).Height, 1);
    }

    [Fact]
    public void Only_an_in_flight_message_can_be_dropped()
    {
        var moment = Harness.Main.ReadLog(1, (int)Harness.Main.LastEvent)
            .First(entry => Harness.Main.SnapshotAt(entry.Number).InFlight.Values.Any(message => message.Message is Engine.Protocol.Message.ReplicaPut)).Number;
        var message = Harness.Main.SnapshotAt(moment).InFlight.Values.First(one => one.Message is Engine.Protocol.Message.ReplicaPut).Number;
        var context = CreateContextAt(moment, new Selection { Message = message });
        var view = BunitContext.Render<SpaceTimeView>(with => with.Add(it => it.Context, context));
        FindButton(view, "Drop (X)").Click();
        Assert.Equal([new DropMessageAction(message)], ((RecordingFlowHost)context.Host).Actions);

        var late = BunitContext.Render<SpaceTimeView>(
            with => with.Add(it => it.Context, CreateContextAt(moment + 60, new Selection { Message = message })));
        Assert.True(FindButton(late, "Drop (X)").HasAttribute("disabled"));
        Assert.Equal(TextTemplate.Format(FlowText.NotInFlight, message), late.Find(".flow-acts span").GetAttribute("title"));
    }

    [Fact]
    public void Causal_layout_spaces_events_evenly()
    {
        InjectFaults();
        var window = FlowLogWindow.Read(Harness.Main, Harness.Main.LastEvent, 60, false);
        var facts = FlowDataBuilder.Build(window.InitialSnapshot, window.Entries, Snapshot.Now, false);
        var (time, cause) = (FlowScene.Create(facts, isCausal: false), FlowScene.Create(facts, isCausal: true));
        Assert.Equal(time.MessageLines.Length, cause.MessageLines.Length);
        Assert.Equal(
            time.EventDots.OrderBy(dot => dot.X).ThenBy(dot => dot.Mark.Event).Select(dot => dot.Mark.Event),
            cause.EventDots.OrderBy(dot => dot.X).Select(dot => dot.Mark.Event));
        var steps = cause.EventDots.Select(dot => dot.X).Concat(cause.MessageLines.Select(line => line.X1)).Where(x => x > 0).Distinct().Order().ToArray();
        var minGap = steps.Zip(steps.Skip(1), (left, right) => right - left).Min();
        Assert.All(steps.Zip(steps.Skip(1), (left, right) => (right - left) / minGap), gap => Assert.Equal(Math.Round(gap), gap, 3));
    }

    [Fact]
    public void The_summary_of_a_long_run_covers_all_events()
    {
        var sums = FlowHistogramBucket.CreateBuckets(Harness.Main, Harness.Main.LastEvent, Snapshot.Now);
        Assert.Equal(FlowHistogramBucket.BucketCount, sums.Length);
        Assert.Equal(Harness.Main.LastEvent, sums.Sum(sum => sum.EventCount));
        Assert.Equal(Harness.Main.LastEvent, sums[^1].LastEvent);
    }

    private static bool IsDimmed(IElement message) => DimmingSelectors.Any(rule => message.Matches(rule));

    private static IElement FindButton(IRenderedComponent<SpaceTimeView> view, string name) =>
        view.FindAll(".flow-acts button").Single(button => button.TextContent.Trim() == name);
}
