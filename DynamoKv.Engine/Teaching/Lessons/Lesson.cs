// The lesson model: a lesson and its captions.
using DynamoKv.Engine.Lessons.Steps;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Text;
using DynamoKv.Engine.Simulation.Planning;

namespace DynamoKv.Engine.Lessons;

/// <summary>An interactive lesson: a running scenario and the steps that guide a student through it.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record Lesson
{
    /// <summary>The current version of the lesson file format.</summary>
    public const int Format = 1;

    public static ImmutableArray<string> ViewWords { get; } =
        ["ring", "flow", "versions", "merkle", "state", "log", "plots", "topology", "gossip"];

    public int Version { get; init; } = Format;

    /// <summary>The lesson's identifier in URLs: lowercase letters, digits and hyphens.</summary>
    public string Id { get; init; } = "";

    /// <summary>The one-based position of the lesson in the course.</summary>
    public int Number { get; init; } = 1;

    public string Title { get; init; } = "";

    public string Summary { get; init; } = "";

    /// <summary>The estimated duration for a student who is new to Dynamo.</summary>
    public int Minutes { get; init; } = 20;

    /// <summary>The sections of the Dynamo paper that the lesson covers, such as "4.1".</summary>
    public ImmutableArray<string> Paper { get; init; } = [];

    /// <summary>True if the lesson is part of the fast track, a short version of the course.</summary>
    public bool IsFastTrack { get; init; }

    /// <summary>The name of the library scenario to run, or null if the scenario is inline.</summary>
    public string? ScenarioName { get; init; }

    public ScenarioFile Scenario
    {
        get;
        init => field = value is null ? null! : value with { TriesChangesOnce = true }; // Null after a parse error.
    } = new();

    /// <summary>The default playback speed, in simulated seconds per real second.</summary>
    public double Speed { get; init; } = 1;

    /// <summary>The views that are open initially. If empty, the ring view opens.</summary>
    public ImmutableArray<string> Views { get; init; } = [];

    public ImmutableArray<LessonCaption> Captions { get; init; } = [];

    public ImmutableArray<LessonStep> Steps { get; init; } = [];

    /// <summary>True if the steps are written as slides.</summary>
    internal bool IsLecture { get; init; }

    /// <summary>The seed with which the questions were varied for one student, or 0 if they were not.</summary>
    internal int QuestionSeed { get; init; }

    /// <summary>The parsed file, or null if the lesson was not read from one.</summary>
    internal TextNode? Source { get; init; }

    public ImmutableArray<string> ViewsAt(int step) => Steps.Take(step).SelectMany(before => new[] { before.Views, (before as LessonStep.Prediction)?.ViewsThen ?? [] })
        .Append(Steps[step].Views).LastOrDefault(views => views.Length > 0, Views);

    /// <summary>Returns the key and nodes to select for a step. Unset values come from earlier steps.</summary>
    public StepFocus FocusAt(int step)
    {
        var (inherited, own) = (StepFocus.None, Steps[step].Shows);
        foreach (var before in Steps.Take(step))
        {
            inherited = new StepFocus(before.KeyOnceDone ?? inherited.Key, before.Shows.Node ?? inherited.Node, before.Shows.With ?? inherited.With)
            {
                ShowsOwners = before.Shows.ShowsOwners ?? inherited.ShowsOwners,
                ShowsTokens = before.Shows.ShowsTokens ?? inherited.ShowsTokens,
                ShowsBackground = before.Shows.ShowsBackground ?? inherited.ShowsBackground,
            };
        }

        return own with
        {
            Key = own.Key ?? inherited.Key,
            Node = own.Node ?? inherited.Node,
            With = own.With ?? inherited.With,
            ShowsOwners = own.ShowsOwners ?? inherited.ShowsOwners,
            ShowsTokens = own.ShowsTokens ?? inherited.ShowsTokens,
            ShowsBackground = own.ShowsBackground ?? inherited.ShowsBackground,
        };
    }

    /// <summary>Returns the step at which a step's timeline starts, or null if the step has none.</summary>
    internal int? FindTimelineStart(int step)
    {
        var latest = Steps.Take(step + 1).Index().LastOrDefault(one => one.Item.Shows.StartsTimeline is not null);
        return latest.Item?.Shows.StartsTimeline switch
        {
            true => latest.Index,
            null when IsLecture => step,
            _ => null,
        };
    }
}

/// <summary>A caption that is displayed when a matching event occurs.</summary>
/// <param name="On">The event to match. The filter's occurrence number is ignored.</param>
/// <param name="Says">The caption text.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record LessonCaption(EventFilter On, string Says)
{
    /// <summary>The placeholder that is replaced with the vector clock from a read's context.</summary>
    private const string ContextPlaceholder = "{context}";

    /// <summary>The placeholder's earlier name, which teachers' files may still use.</summary>
    private const string FormerContextPlaceholder = "{receipt}";

    /// <summary>Returns the caption text for a log entry, or null if the caption does not apply.</summary>
    public string? Of(LogEntry entry) => Of(entry, read => read.Context.Clock.ToString());

    internal string? Of(LogEntry entry, Func<ClientResponse.Read, string> formatContext)
    {
        var text = On.Fits(entry)
            ? Says.Replace(FormerContextPlaceholder, ContextPlaceholder, StringComparison.Ordinal)
            : null;
        return text?.Contains(ContextPlaceholder, StringComparison.Ordinal) != true ? text
            : entry.What is TraceEvent.ClientAnswered { Response: ClientResponse.Read read }
                ? text.Replace(ContextPlaceholder, formatContext(read), StringComparison.Ordinal)
            : null;
    }
}
