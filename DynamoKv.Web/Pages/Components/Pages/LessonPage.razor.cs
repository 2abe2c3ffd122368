using DynamoKv.Engine.Lessons;
using DynamoKv.Engine.Lessons.Steps;
using DynamoKv.Web.Components.Classrooms;
using DynamoKv.Web.Components.Lessons;
using DynamoKv.Web.Components.Settings;
using DynamoKv.Web.Components.Viewing;
using DynamoKv.Web.Components.Views;
using DynamoKv.Web.Sessions.Library;
using Microsoft.AspNetCore.Components;

namespace DynamoKv.Web.Components.Pages;

/// <summary>
/// A lesson beside the workbench of a run of its own. How far somebody has come is kept in the browser; the address
/// names the run and, while paused, the moment.
/// </summary>
public sealed partial class LessonPage
{
    private readonly OwnRuns _own = new();
    private LessonEntry? _entry;
    private LessonProgress _progress = LessonProgress.Begin;
    private string? _problem;
    private long _since;
    private bool _isRead;
    private bool _isUnkept;
    private bool _hasViews;

    /// <summary>Which lesson.</summary>
    [Parameter]
    public string Id { get; set; } = string.Empty;

    /// <summary>The run on show; null: the one that the browser remembers, or a fresh one.</summary>
    [SupplyParameterFromQuery(Name = "run")]
    public string? RunName { get; set; }

    [Inject]
    private LessonLibrary Library { get; set; } = null!;

    [Inject]
    private ClassReport Report { get; set; } = null!;

    [Inject]
    private BrowserMemory Memory { get; set; } = null!;

    private Lesson Lesson => _entry?.Lesson ?? throw new InvalidOperationException($"Lesson '{Id}' cannot be displayed.");

    private LessonStep Step => _progress.StepOf(Lesson);

    private ActGate? Gate => ActGate.Of(Step);

    /// <summary>Why the run stands, or that it is not now that is on show; null: neither.</summary>
    private string? Note => State switch
    {
        { StoppedBecause: { } because } => IsLive || State.IsOver ? because : TextTemplate.Fill(PlayText.LessonStopped, because),
        { IsAtHead: false } => LabText.Past,
        _ => null,
    };

    private string? WhyNoLesson => Registry.Main.Mode == SessionMode.Live ? LessonText.LiveReason : WhyNoRuns;

    /// <inheritdoc/>
    public override string LinkTo(long eventNumber) => AddressAt(eventNumber);

    /// <inheritdoc/>
    protected override string Address() => AddressAt(null);

    /// <inheritdoc/>
    protected override void OnParametersSet()
    {
        if (_entry?.Id != Id)
        {
            _entry = Library.Find(Id);
            _isRead = false;
            _hasViews = false;
        }

        if (_entry?.Lesson is null || IsLeft)
        {
            return;
        }

        Show(RunName is null || Runs.IsOthers(RunName) ? null : Runs.Find(RunName)); // somebody's link: each does the steps by himself
        CloseLeft(_own.Arrive(RunName, HasRun));
        ReadAddress();
        if (_isRead && HasRun && _asked is null)
        {
            AskForStep();
        }

        if (ViewWords is null && !_hasViews)
        {
            ShowViews(Lesson.Views);
        }

        _hasViews = true; // from here on an address without views means the ring alone
    }

    /// <inheritdoc/>
    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        await base.OnAfterRenderAsync(firstRender);
        if (_bring is { } bring)
        {
            _bring = null;
            await bring();
        }

        if (_entry?.Lesson is null || IsLeft || WhyNoLesson is not null || _problem is not null)
        {
            return;
        }

        if (!_isRead)
        {
            await BeginAsync();
        }
        else if (!HasRun && (_own.Coming is not { } coming || Registry.Find(coming) is null))
        {
            Open(_progress.Step, IsDone(Step)); // the run that the address names is gone
        }
        else if (_isUnkept && HasRun && _own.Coming is null)
        {
            _isUnkept = false;
            await Memory.KeepAsync(KeptLesson.NameOf(Id), new KeptLesson(_progress, RunName, _since).Write());
            await Report.TellAsync(Lesson, _progress);
        }
    }

    /// <inheritdoc/>
    private protected override string ForkAddress(IClusterSession fork)
    {
        _since = Math.Min(_since, State.Cursor);
        _own.Open(fork.Name);
        _isUnkept = true;
        return AddressOf(fork.Name, null);
    }

    /// <summary>Each does a lesson in a run of his own: whoever opens its page again still knows what he has read.</summary>
    private protected override ContextMemory MemoryOf(IClusterSession session) => new(Known.Of(session).Own);

    private string AddressAt(long? number) => AddressOf(_own.Coming ?? RunName, number);

    private string AddressOf(string? run, long? number) => new MomentAddress(run ?? string.Empty, null, number, Shown, Chosen).WriteLesson(Id);

    /// <summary>
    /// Goes on where one was: with the run of then where it is still there, else with one in which everything before
    /// was done well.
    /// </summary>
    private async Task BeginAsync()
    {
        var kept = KeptLesson.Read(await Memory.ReadAsync(KeptLesson.NameOf(Id)));
        _isRead = true;
        _progress = kept.Progress.Reached < Lesson.Steps.Length ? kept.Progress : LessonProgress.Begin;
        _since = kept.Since;
        if (ViewWords is null)
        {
            ShowViews(Lesson.ViewsAt(_progress.Step));
            ShowViewsOf(Step);
        }

        if (HasRun)
        {
            _since = kept.Run == RunName ? kept.Since : Session.LastEvent;
            AskForStep();
        }
        else if (kept.Run is { } run && Registry.Find(run)?.Scenario is { } scenario && scenario.Name == Lesson.Scenario.Name)
        {
            _own.GoTo(run);
            ChooseFocusOf(Step, Lesson.FocusAt(_progress.Step));
            Navigation.NavigateTo(AddressOf(run, null), replace: true);
        }
        else
        {
            Open(_progress.Step, IsDone(Step));
        }

        StateHasChanged();
    }

    /// <summary>
    /// Opens a run in which everything before a step was done well, and the step too if its evidence is to be seen.
    /// </summary>
    private void Open(int step, bool isDone)
    {
        try
        {
            ChooseFocusOf(Lesson.Steps[step], Lesson.FocusAt(step));
            using var player = LessonPlayer.At(Lesson, step);
            if (Lesson.Steps[step] is LessonStep.Quiz question && question.Ask.Ask(player.Look(player.Head))?.About is { } about)
            {
                Chosen = Chosen with { Key = about }; // the address says it from here on
            }

            _since = player.Head;
            long? evidence = isDone ? player.Show(Lesson.Steps[step]) : null;
            var session = LessonRuns.Open(Registry, Lesson, step, player);
            Runs.Take(session.Name);
            Known.Begin(session, new KnownContexts { Others = player.Clients });
            _own.Open(session.Name);
            _isUnkept = true;
            Navigation.NavigateTo(AddressOf(session.Name, evidence), replace: true);
        }
        catch (Exception refused) when (refused is ArgumentException or InvalidOperationException or RunLimitException or NotSimulatedException)
        {
            _problem = refused.Message;
            StateHasChanged();
        }
    }

    /// <summary>A run that this page has opened and left makes room for the next one.</summary>
    private void CloseLeft(IReadOnlyList<string> left)
    {
        foreach (var name in left.Where(name => Registry.Find(name) is not null))
        {
            Try(() => Runs.Close(name));
        }
    }

    private void ShowViews(IReadOnlyCollection<string> views)
    {
        if (views.Count > 0)
        {
            Shown = ViewList.Of(views);
        }
    }
}
