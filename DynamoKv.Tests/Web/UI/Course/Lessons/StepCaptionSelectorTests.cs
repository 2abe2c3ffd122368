using DynamoKv.Engine.Lessons.Steps;
using DynamoKv.Web.UI.Course.Lessons;
using DynamoKv.Web.UI.Views;

namespace DynamoKv.Tests.UI.Course.Lessons;

/// <summary>Checks which events belong to the subject of a lesson step.</summary>
public sealed class StepCaptionSelectorTests
{
    [Theory]
    [InlineData("C", true)]
    [InlineData("CD", true)]
    [InlineData("AC", false)]
    [InlineData("D", false)]
    [InlineData("", false)]
    public void An_event_between_two_nodes_needs_the_step_to_name_them(string named, bool isAbout)
    {
        var entry = new LogEntry(1, default, new NodeId("D"), 0, new TraceEvent.PeerHeardAgain(new NodeId("C")));
        var subject = new StageSubject([], [.. named.Select(letter => new NodeId(letter.ToString()))]);

        Assert.Equal(isAbout, StepCaptionSelector.IsAbout(entry, new LessonStep.Demonstration(default), null, subject));
        Assert.True(StepCaptionSelector.IsAbout(entry, new LessonStep.Sandbox([]), null, subject));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_suspicion_needs_a_step_about_suspicions(bool hasSuspicions)
    {
        var entry = new LogEntry(1, default, new NodeId("D"), 0, new TraceEvent.PeerSuspected(new NodeId("C")));
        var subject = new StageSubject([], [new NodeId("C")]) { HasSuspicions = hasSuspicions };

        Assert.Equal(hasSuspicions, StepCaptionSelector.IsAbout(entry, new LessonStep.Demonstration(default), null, subject));
    }
}
