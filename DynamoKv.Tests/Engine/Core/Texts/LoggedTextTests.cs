using System.Text.RegularExpressions;
using DynamoKv.Tests.Simulation;

namespace DynamoKv.Tests.Texts;

/// <summary>Tests how log text is reworded for display. The logged text is hashed, so it cannot change.</summary>
public sealed class LoggedTextTests
{
    // The log messages that are displayed without rewording.
    private static readonly string[] TextsWithoutTranslation = ["A partition needs at least two groups of nodes.", "The request is missing."];

    [Theory]
    [InlineData("it was crashed", "the crash was injected as a fault")]
    [InlineData("r is 5: use 1 to 3.", "The value of 'r' must be between 1 and 3, but it is 5.")]
    [InlineData("A is down: it can't crash.", "Cannot crash node A because it is already down.")]
    [InlineData("a cut: B, C can't hear A", "a one-way network cut: A cannot send to B, C")]
    [InlineData("a cut: A can't hear my client", "a one-way network cut: my client cannot send to A")]
    [InlineData("a cut: B can't hear A, until 12:00:00 UTC", "a one-way network cut: A cannot send to B, until 12:00:00 UTC")]
    [InlineData("split: A can't hear B, C; B can't hear A", "split: B, C cannot send to A; A cannot send to B")]
    [InlineData("a wrong clock at A: -2s", "a skewed clock on A: offset -2s")]
    [InlineData("a wrong clock at A: 2s and 50 ppm", "a skewed clock on A: offset 2s, drift 50 ppm")]
    [InlineData("a slow disk at A: { dist: constant, value: 5ms } more a commit", "a slow disk on A: each commit is delayed by 5ms")]
    [InlineData(
        "a bad link from A to anyone: delay { dist: exponential, mean: 5ms }, loss 0.3, duplicates 0",
        "a degraded link from A to any node (extra delay { dist: exponential, mean: 5ms }, 30% message loss)")]
    [InlineData("F joins", "F is joining")]
    [InlineData("F joins, C leaves", "F is joining, C is leaving")]
    public void Rewording_logged_text_is_idempotent(string logged, string shown)
    {
        Assert.Equal(shown, LoggedText.ForDisplay(logged));
        Assert.Equal(shown, LoggedText.ForDisplay(shown));
    }

    [Theory]
    [InlineData("it was crashed")]
    [InlineData("x' for B")]
    [InlineData("x: A can't hear B")]
    [InlineData("<node> {0}")]
    public void Rewording_does_not_modify_keys_embedded_in_a_message(string key)
    {
        var shown = LoggedText.ForDisplay($"The disk of A is full: the hint of '{key}' for C was not written.");

        Assert.Equal($"The disk on node A is full, so a hint for node C (key '{key}') was not written.", shown);
        Assert.Equal(shown, LoggedText.ForDisplay(shown));
    }

    [Theory]
    [InlineData("")]
    [InlineData("primary(cart)")]
    [InlineData("crash: { node: A, lose: memory }")]
    [InlineData("it was crashed twice")]
    [InlineData("The second node is paused already.")]
    [InlineData("F joins, and then it rains")]
    public void Returns_unknown_text_unchanged(string text) => Assert.Equal(text, LoggedText.ForDisplay(text));

    [Fact]
    public void Returns_long_repetitive_text_unchanged()
    {
        var text = string.Concat(Enumerable.Repeat("a: b can't hear c, until 1 UTC; ", 20_000)) + "?, until 1 UTC";

        Assert.Equal(text, LoggedText.ForDisplay(text));
    }

    [Fact]
    public void Every_rewording_template_is_idempotent()
    {
        foreach (var template in LoggedTranslations.All)
        {
            var logged = Regex.Replace(template.LoggedPattern, @"<(\w+)(\.\.\.)?>", match => GetSampleValue(match.Groups[1].Value));
            var shown = LoggedText.ForDisplay(logged);

            Assert.Equal(template.Translate(logged, LoggedTranslations.TranslatePlaceholder), shown);
            Assert.NotEqual(logged, shown);
            Assert.Equal(shown, LoggedText.ForDisplay(shown));
        }
    }

    [Fact]
    public void Every_message_logged_by_random_runs_has_display_text()
    {
        var texts = new HashSet<string>(StringComparer.Ordinal);
        for (var seed = 1UL; seed <= 12; seed++)
        {
            using var run = SimulationTestHelpers.StartRun(SwarmScenario.Create(seed));
            run.RunUntil(SwarmScenario.End);
            texts.UnionWith(run.Log.Select(entry => GetLoggedText(entry.What)).OfType<string>());
        }

        Assert.Contains("it was crashed", texts);
        Assert.All(texts.Except(TextsWithoutTranslation), text => Assert.NotEqual(text, LoggedText.ForDisplay(text)));
    }

    [Fact]
    public void Rejection_messages_use_the_display_text()
    {
        using var run = SimulationTestHelpers.StartRun(SimulationTestHelpers.FiveNodeScenario);
        var node = run.Nodes[0];

        Assert.Equal($"Cannot resume node {node} because it is not paused.", run.Validate(new ResumeAction(node)));
        Assert.Equal("The value of 'w' must be between 1 and 3, but it is 4.", new Quorum(3, 2, 4).Validate());
        Assert.Equal("w is 4: use 1 to 3.", new Quorum(3, 2, 4).GetLoggedValidationError());
    }

    private static string GetSampleValue(string placeholder) => placeholder switch
    {
        "cuts" => "A can't hear B",
        "changes" => "A joins",
        "effects" => "delay 1s, loss 0.5, duplicates 0",
        _ => placeholder,
    };

    private static string? GetLoggedText(TraceEvent traceEvent) => traceEvent switch
    {
        TraceEvent.ClientAnswered { Response: ClientResponse.Refused refused } => refused.Reason,
        TraceEvent.WriteRefused refused => refused.Reason,
        TraceEvent.TransferOffered offered => offered.Reason,
        TraceEvent.TransferStarted started => started.Reason,
        TraceEvent.TransferCompleted completed => completed.Reason,
        WorldEvent.NodeCrashed crashed => crashed.Cause,
        WorldEvent.FaultInjected injected => injected.Description,
        WorldEvent.FaultPassedOver skipped => skipped.Reason,
        _ => null,
    };
}
