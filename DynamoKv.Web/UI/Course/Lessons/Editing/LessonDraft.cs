using DynamoKv.Engine.Lessons;
using DynamoKv.Engine.Lessons.Authoring;
using DynamoKv.Engine.Scenarios.Shapes;
using DynamoKv.Web.Sessions.Library;

namespace DynamoKv.Web.UI.Course.Lessons.Editing;

/// <summary>The editor's text and all that is known about it. Use it on the renderer's synchronization context.</summary>
/// <param name="testsEveryChange">False if a test would block the page, as it does in WebAssembly.</param>
/// <param name="onTested">Called when a test of the current text has ended.</param>
internal sealed class LessonDraft(LessonLibrary library, LessonTestQueue queue, bool testsEveryChange, Action onTested) : IDisposable
{
    private CancellationTokenSource? _cancellation;
    private Task<LessonTestResult?>? _test;
    private LessonSource? _source;

    public string Text { get; private set; } = string.Empty;

    /// <summary>The lesson in the text, or null if the text has errors.</summary>
    public Lesson? Lesson { get; private set; }

    /// <summary>The most recent lesson that could be played, which the preview keeps while the text cannot.</summary>
    public Lesson? Playable { get; private set; }

    /// <summary>The result of the current text's test, or null until there is one.</summary>
    public LessonTestResult? Result { get; private set; }

    public bool IsTesting => _test is not null && Result is null;

    /// <summary>The syntax errors or the test's problems. During a test, those of the previous text remain.</summary>
    public ImmutableArray<LessonFinding> Problems { get; private set; } = [];

    public ImmutableArray<LessonFinding> Advice { get; private set; } = [];

    /// <summary>Returns the index of the step at a line, or null if the preview does not show the current text.</summary>
    public int? FindStep(int line) => ReferenceEquals(Playable, Lesson) ? _source?.FindStep(line) : null;

    public void Update(string text)
    {
        if (text == Text && Lesson is not null)
        {
            return;
        }

        var reading = library.Parse(text);
        Text = text;
        if (reading.Lesson is not { } lesson)
        {
            Reject(reading.Problems);
            return;
        }

        CancelTest();
        (Lesson, _source) = (lesson, new LessonSource(text));
        Advice = [.. Review(lesson).Select(advice => new LessonFinding(_source.Locate(advice.Place), advice.Text) { Step = advice.Place.Step })];
        if (testsEveryChange)
        {
            _test = RunTestAsync(lesson, _source);
        }
        else
        {
            (Playable, Problems) = (lesson, []);
        }
    }

    public void Reject(IEnumerable<ScenarioProblem> errors)
    {
        CancelTest();
        (Lesson, _source, Advice) = (null, null, []);
        Problems = [.. errors.Select(error => new LessonFinding(error.At, error.Reason) { Path = error.Path })];
    }

    /// <summary>Returns the result of the current text's test, or null if the text is invalid or changes first.</summary>
    public async Task<LessonTestResult?> TestAsync() =>
        (Lesson, _source) is ({ } lesson, { } source) ? await (_test ??= RunTestAsync(lesson, source)) : null;

    public void Dispose() => CancelTest();

    private void CancelTest()
    {
        _cancellation?.Cancel();
        _cancellation?.Dispose();
        (_cancellation, _test, Result) = (null, null, null);
    }

    private async Task<LessonTestResult?> RunTestAsync(Lesson lesson, LessonSource source)
    {
        _cancellation = new CancellationTokenSource();
        var cancellation = _cancellation.Token;
        LessonTestResult result;
        try
        {
            result = await queue.TestAsync(lesson, cancellation);
        }
        catch (Exception exception) when (cancellation.IsCancellationRequested || UserFacingErrors.IsExpected(exception))
        {
            result = new([new LessonProblem(new(null, "scenario"), LessonEditorText.CanBePlayed, exception.Message)], IsPlayable: false);
        }

        if (cancellation.IsCancellationRequested)
        {
            return null;
        }

        (Result, Playable) = (result, result.IsPlayable ? lesson : Playable);
        Problems = [.. result.Problems.Select(problem => new LessonFinding(source.Locate(problem.Place), problem.Happened)
        {
            Step = problem.Place.Step,
            Expected = problem.Expected,
            IsAfterAnswer = problem.IsAfterAnswer,
        })];
        onTested();
        return result;
    }

    private IEnumerable<LessonAdvice> Review(Lesson lesson)
    {
        if (library.All.FirstOrDefault(entry => entry.Id != lesson.Id && entry.Lesson?.Number == lesson.Number)?.Lesson is { } other)
        {
            yield return new(new(null, "number"), TextTemplate.Format(LessonEditorText.NumberTaken, other.Title, lesson.Number));
        }

        foreach (var advice in LessonStyle.Review(lesson))
        {
            yield return advice;
        }

        if (lesson.Steps.Any(step => !step.Picture.IsEmpty || !step.PictureThen.IsEmpty))
        {
            yield return new(new(null, "steps"), LessonEditorText.PicturesNotTested);
        }
    }
}
