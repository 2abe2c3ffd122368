using System.Text.Json;
using System.Web;
using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Projections;
using DynamoKv.Engine.Projections.Series;
using DynamoKv.Engine.Scenarios.Reports;
using DynamoKv.Engine.Scenarios.Running;

namespace DynamoKv.Engine.RunRecords;

/// <summary>Renders a run as a self-contained, offline HTML page with verdicts, plots and an animated replay.</summary>
internal static class ReplayHtmlRenderer
{
    public const int MaxEvents = 300_000;

    private const int MaxMessagesPerFrame = 60;
    private const int MaxValueLength = 10;
    private const int MaxFaultsPerFrame = 20;
    private const int MaxFaultLength = 1_000;
    private const int MaxFullValueCharacters = 8_000_000;

    public static string Render(
        RunRecord record, string summary, IReadOnlyCollection<NodeId> nodes, IReadOnlyList<LogEntry> log,
        RunOutcome outcome, ReplayTimeline? timeline = null, IReadOnlyList<StoryLine>? story = null)
    {
        var title = $"{record.Scenario}{(record.Cell.Length == 0 ? "" : $" ({record.Cell})")}, seed {record.Seed}";
        var page = BeginPage(title, summary);
        if (story is not null)
        {
            _ = AppendStory(page, story, log);
        }

        var inProgress = record.Real is null ? CountInProgress(outcome.History, log) : 0;
        page.Append(CultureInfo.InvariantCulture, $"<p>{HtmlEncode(FormatRunSummary(record, inProgress))}</p>\n");
        if (record.Real is { OverloadedBecause: { } overload })
        {
            page.Append("<p><b class=\"bad\">Overloaded.</b> ").Append(HtmlEncode(overload)).Append("</p>\n");
        }

        if (record is { Real.Interrupted: true, StoppedBecause: { } interruption })
        {
            page.Append("<p><b class=\"bad\">Interrupted.</b> ").Append(HtmlEncode(interruption)).Append("</p>\n");
        }

        page.Append(ReplayTemplate.PlayerHtml);
        page.Append("<h2>Verdicts</h2>\n<table><thead><tr><th scope=\"col\">Assertion<th scope=\"col\">Verdict<th scope=\"col\">Expected<th scope=\"col\">Reason</thead><tbody>\n");
        foreach (var verdict in record.Verdicts)
        {
            page.Append($"<tr><td>{HtmlEncode($"{verdict.Id} {verdict.Kind}").Replace("_", "_<wbr>", StringComparison.Ordinal)}")
                .Append($"<td>{RenderVerdict(verdict)}<td><span class=\"narrow\">expected: </span>{HtmlEncode(verdict.Expected)}")
                .Append($"<td>{HtmlEncode(verdict.Sentence)}{RenderEventLinks(verdict)}\n");
        }

        page.Append("</tbody></table>\n<h2>Plots</h2>\n<div class=\"plots\">")
            .Append(record.RenderPlot(RunPlots.Latency(outcome)))
            .Append(record.RenderPlot(RunPlots.Throughput(outcome))).Append("</div>\n");
        return EndPage(page, nodes, timeline ?? ReplayTimeline.FromLog(nodes, log, outcome));
    }

    /// <summary>Renders a run that was stopped before its assertions could be checked.</summary>
    public static string RenderUnfinished(
        string title, string summary, IReadOnlyCollection<NodeId> nodes, ReplayTimeline timeline) =>
        EndPage(BeginPage(title, summary).Append(ReplayTemplate.PlayerHtml), nodes, timeline);

    /// <summary>Renders a run in which an application's test failed. Each story line links to its event.</summary>
    /// <param name="failure">The exception that the test threw, as text.</param>
    /// <param name="reproduction">The C# statement that repeats the run.</param>
    public static string RenderFailedTest(
        string summary,
        string failure,
        IReadOnlyList<StoryLine> story,
        string reproduction,
        IReadOnlyCollection<NodeId> nodes,
        IReadOnlyList<LogEntry> log,
        IEnumerable<ReplayRequest> requests)
    {
        const string Preformatted = "<pre style=\"white-space:pre-wrap\">";
        var page = BeginPage("Failed test", summary);
        page.Append(Preformatted).Append(HtmlEncode(failure)).Append("</pre>\n");
        var events = AppendStory(page, story, log);
        page.Append(ReplayTemplate.PlayerHtml).Append("<h2>Reproduce this run</h2>\n");
        page.Append(Preformatted).Append(HtmlEncode(reproduction)).Append("</pre>\n");
        var clientFaults = story.Zip(events).Where(one => one.First is { IsFault: true, Event: null }).Select(one =>
            new Caption(one.Second, Instant.After(one.First.At), CaptionTone.Fault, one.First.Text, null));
        var timeline = ReplayTimeline.FromLog(nodes, log, events, requests: requests).Insert(clientFaults, nodes);
        return EndPage(page, nodes, timeline);
    }

    // Returns the event that each line links to.
    private static List<long> AppendStory(
        StringBuilder page, IReadOnlyList<StoryLine> story, IReadOnlyList<LogEntry> log)
    {
        page.Append("<h2>What happened</h2>\n<ol id=\"story\">\n");
        var (events, position, budget) = (new List<long>(), 0, MaxFullValueCharacters);
        foreach (var line in story)
        {
            while (position < log.Count && log[position].At.SinceStart < line.At)
            {
                position++;
            }

            // A client's fault follows the events of its instant, such as the response to the previous request.
            var next = position;
            while (line.IsFault && next < log.Count && log[next].At.SinceStart == line.At)
            {
                next++;
            }

            var (number, mark) = (line.Event ?? next + 1, line.IsFault ? " data-fault" : "");
            events.Add(number);
            page.Append(CultureInfo.InvariantCulture, $"<li><a href=\"#{number}\" data-line=\"{number}\"{mark}>")
                .Append(CultureInfo.InvariantCulture, $"{line.At.TotalSeconds:0.000} s</a> {HtmlEncode(line.Text)}\n");
            AppendFullValues(page, [.. line.FullValues], ref budget);
        }

        page.Append("</ol>\n");
        return events;
    }

    private static void AppendFullValues(StringBuilder page, string[] values, ref int budget)
    {
        if (values.Length == 0)
        {
            return;
        }

        page.Append("<details><summary>").Append(values.Length == 1 ? "Complete value" : "Complete values")
            .Append("</summary>");
        foreach (var value in values)
        {
            var fits = value.Length <= budget;
            budget -= fits ? value.Length : 0;
            page.Append(fits ? $"<pre>\n{HtmlEncode(value)}</pre>" : "<p>Omitted, because the page is too large.</p>");
        }

        page.Append("</details>\n");
    }

    private static StringBuilder BeginPage(string title, string summary) => new StringBuilder(ReplayTemplate.HeadHtml)
        .Replace("{{title}}", HtmlEncode(title))
        .Append(CultureInfo.InvariantCulture, $"<h1>{HtmlEncode(title)}</h1>\n")
        .Append(CultureInfo.InvariantCulture, $"<p class=\"summary\">{HtmlEncode(summary)}</p>\n");

    private static string EndPage(
        StringBuilder page, IReadOnlyCollection<NodeId> nodes, ReplayTimeline timeline) => page
        .Append("<script>const replay=")
        .Append(SerializeFrames(nodes, timeline))
        .Append(";\n")
        .Append(ReplayTemplate.PlayerScript)
        .Append("</script>\n</body></html>\n")
        .ToString();

    // The history has no end for an operation in progress, nor for one that its node lost in a crash.
    private static int CountInProgress(History history, IReadOnlyList<LogEntry> log)
    {
        var open = history.Operations
            .Where(one => one.Outcome == HistoryOutcome.Info
                && one.Attempts[^1] is { Returned: null, AbandonedAt: null })
            .Select(one => one.Attempts[^1].Operation).ToList();
        if (open.Count == 0)
        {
            return 0;
        }

        var requests = new RequestTracker();
        foreach (var entry in log)
        {
            requests.Add(entry);
        }

        return open.Except(requests.Attempts.Where(one => one.End is not null).Select(one => one.Operation.ToString()))
            .Count();
    }

    private static string FormatRunSummary(RunRecord record, int inProgress) => string.Create(
        CultureInfo.InvariantCulture,
        $"{record.VirtualSeconds:0.###} s {(record.Real is null ? "of simulated time" : "on real processes")}, "
        + $"{record.LogLines:N0} events. "
        + $"Operations: {record.Figures.Done:N0} succeeded, {record.Figures.Failed:N0} failed, "
        + $"{record.Figures.Unknown - inProgress:N0} with unknown outcome, {inProgress:N0} in progress. "
        + $"Log hash: {record.Hash}.");

    private static string RenderVerdict(VerdictRecord verdict) => verdict.AsExpected switch
    {
        _ when verdict.Expected == "any" => "<b>measured</b>",
        true => $"<b class=\"good\">&#10003; {HtmlEncode(verdict.Outcome)}</b>",
        false => $"<b class=\"bad\">&#10007; {HtmlEncode(verdict.Outcome)}</b>",
        null => "<b class=\"open\">? unknown</b>",
    };

    private static string RenderEventLinks(VerdictRecord verdict) =>
        verdict.Lines.Count == 0 ? "" : $" <span>event {string.Join(", ", verdict.Lines.Select(line => $"<a href=\"#{line}\" data-line=\"{line}\">{line}</a>"))}</span>";

    // Serializes the replay: one frame for each captioned event, with the cluster state at that event.
    private static string SerializeFrames(IReadOnlyCollection<NodeId> nodes, ReplayTimeline timeline)
    {
        using var buffer = new MemoryStream();
        using (var json = new Utf8JsonWriter(buffer))
        {
            json.WriteStartObject();
            json.WriteStartArray("nodes");
            foreach (var node in nodes)
            {
                json.WriteStringValue(node.Value);
            }

            json.WriteEndArray();
            json.WriteStartArray("frames");
            foreach (var frame in timeline.Frames)
            {
                WriteFrame(json, frame);
            }

            json.WriteEndArray();
            json.WriteBoolean("isWhole", timeline.IsComplete);
            json.WriteEndObject();
        }

        return Encoding.UTF8.GetString(buffer.ToArray());
    }

    private static void WriteFrame(Utf8JsonWriter json, ReplayFrame frame)
    {
        var (caption, snapshot, isAfterGap, _) = frame;
        json.WriteStartObject();
        json.WriteNumber("n", caption.EventNumber);
        json.WriteNumber("t", caption.At.Microseconds / 1000m);
        json.WriteString("tone", caption.Tone.ToString().ToLowerInvariant());
        json.WriteString("text", caption.Text);
        if (isAfterGap)
        {
            json.WriteBoolean("gap", true);
        }

        WriteStringArray(json, "down", snapshot.Nodes.Values.Where(node => node.Condition == NodeCondition.Down).Select(node => node.Id.Value));
        WriteStringArray(json, "paused", snapshot.Nodes.Values.Where(node => node.Condition == NodeCondition.Paused).Select(node => node.Id.Value));
        WriteMessages(json, snapshot.InFlight.Values.Take(MaxMessagesPerFrame), caption.At);
        WriteStringArray(json, "faults", DescribeFaults(snapshot));
        if (frame.Key is { } key)
        {
            json.WriteString("key", key.Text);
            json.WriteStartObject("held");
            foreach (var node in snapshot.Nodes.Values.Where(node => node.Rows.ContainsKey(key)))
            {
                json.WriteString(node.Id.Value, FormatValue(node.Rows[key]));
            }

            json.WriteEndObject();
        }

        json.WriteEndObject();
    }

    // Every frame repeats this list, so its size multiplies the size of the page.
    private static IEnumerable<string> DescribeFaults(ClusterSnapshot snapshot) => snapshot.Faults.Values
        .Take(MaxFaultsPerFrame)
        .Select(fault => Truncate(fault.Description, MaxFaultLength))
        .Concat(snapshot.Faults.Count - MaxFaultsPerFrame is > 0 and var more ? [$"{more} more"] : []);

    // Writes each message as [number, sender, receiver, progress, value].
    private static void WriteMessages(Utf8JsonWriter json, IEnumerable<MessageView> messages, Instant now)
    {
        json.WriteStartArray("messages");
        foreach (var message in messages)
        {
            var length = message.ArrivesAt is { } end ? (end - message.SentAt).TotalMicroseconds : 0;
            json.WriteStartArray();
            json.WriteNumberValue(message.Number);
            json.WriteStringValue(message.Sender.Value);
            json.WriteStringValue(message.Receiver.Value);
            json.WriteNumberValue(length > 0 ? Math.Round(Math.Clamp((now - message.SentAt).TotalMicroseconds / length, 0, 1), 2) : 0.5);
            json.WriteStringValue(message.Message is Message.ReplicaPut put ? FormatValue(put.Versions) : "");
            json.WriteEndArray();
        }

        json.WriteEndArray();
    }

    private static string FormatValue(SiblingSet versions) => versions.Siblings switch
    {
        [{ IsTombstone: true }] => "deleted",
        [var one] when TextMediaTypes.IsText(one.ContentType) => Truncate(one.ValueAsText(), MaxValueLength),
        [_] => "non-text",
        _ => $"{versions.Siblings.Length} versions",
    };

    private static string Truncate(string text, int maxLength) => text.Length <= maxLength
        ? text
        : text[..(char.IsHighSurrogate(text[maxLength - 2]) ? maxLength - 2 : maxLength - 1)] + "…";

    private static void WriteStringArray(Utf8JsonWriter json, string name, IEnumerable<string> values)
    {
        json.WriteStartArray(name);
        foreach (var value in values)
        {
            json.WriteStringValue(value);
        }

        json.WriteEndArray();
    }

    private static string HtmlEncode(string text) => HttpUtility.HtmlEncode(text);
}
