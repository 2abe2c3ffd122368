using DynamoKv.Web.UI.Classrooms.Model;

namespace DynamoKv.Web.UI.Course.Lectures;

/// <summary>
/// The lecturer's position: a step, one of its phases, and one page of that phase's text. Back undoes one Next.
/// </summary>
internal sealed class LectureCursor(Lecture lecture)
{
    // Going back to a step must not reveal an answer that the audience has not seen.
    private readonly Dictionary<int, SlidePhase> _phasesWhenLeft = [];

    /// <summary>The number of times that Next has moved the step's figure.</summary>
    private int _figureMoves;

    /// <summary>The zero-based index of the step in the lecture.</summary>
    public int Index { get; private set; }

    public SlidePhase Phase { get; private set; }

    /// <summary>The zero-based page. It can exceed the number of pages until they are counted.</summary>
    public int Page { get; private set; }

    public int PageCount { get; private set; } = 1;

    /// <summary>Identifies the text whose pages are counted. It changes with the step, phase or figure.</summary>
    public int Revision { get; private set; }

    /// <summary>True if a class votes, which adds a phase to each question.</summary>
    public bool HasClass { get; set; }

    public LectureStep Current => lecture.Steps[Index];

    public bool HasNextPage => Page < PageCount - 1;

    /// <summary>The position of the step's figure, or null if the step lists none.</summary>
    public int? FigurePosition => FigurePositions.IsEmpty ? null : FigurePositions[_figureMoves];

    /// <summary>The step's next phase, or null if the step is complete.</summary>
    public SlidePhase? NextPhase => Phases.Cast<SlidePhase?>().FirstOrDefault(phase => phase > Phase);

    public bool IsAtStart => Index == 0 && PreviousPhase is null && !HasPreviousPage && _figureMoves == 0;

    public bool IsAtEnd => Index == lecture.Steps.Length - 1 && NextPhase is null && !HasNextPage && !CanMoveFigure;

    private ImmutableArray<int> FigurePositions => Current.GetFigurePositions(Phase);

    private bool CanMoveFigure => _figureMoves < FigurePositions.Length - 1;

    private ImmutableArray<SlidePhase> Phases => Current.GetPhases(HasClass);

    private SlidePhase? PreviousPhase => Phases.Cast<SlidePhase?>().LastOrDefault(phase => phase < Phase);

    /// <summary>While a question is shown, an earlier page would only repeat its introduction.</summary>
    private bool HasPreviousPage => Page > 0 && PageCount > 1 && !IsAsking(Phase);

    /// <summary>Goes to a step, and to the nearest phase of that step that is not later than the given one.</summary>
    public void GoTo(int index, SlidePhase phase = SlidePhase.Introduced)
    {
        _phasesWhenLeft[Index] = Phase;
        Index = Math.Clamp(index, 0, lecture.Steps.Length - 1);
        _figureMoves = 0;
        Enter(Phases.LastOrDefault(known => known <= phase));
    }

    public void Next()
    {
        if (HasNextPage)
        {
            Page++;
        }
        else if (CanMoveFigure)
        {
            _figureMoves++;
            Revision++;
        }
        else if (NextPhase is { } phase)
        {
            Enter(phase);
        }
        else if (!IsAtEnd)
        {
            GoTo(Index + 1);
        }
    }

    public void Back()
    {
        if (_figureMoves > 0)
        {
            _figureMoves--;
            Revision++;
        }
        else if (HasPreviousPage)
        {
            Page--;
        }
        else if (PreviousPhase is { } phase)
        {
            Enter(phase);
            Page = Slide.LastPage;
        }
        else if (Index > 0)
        {
            GoTo(Index - 1, _phasesWhenLeft.GetValueOrDefault(Index - 1));
            _figureMoves = Math.Max(0, FigurePositions.Length - 1);
            Page = Slide.LastPage;
        }
    }

    /// <summary>Records the number of pages that the text fills. A count for an earlier revision is ignored.</summary>
    public void SetPageCount(int revision, int count)
    {
        if (revision == Revision)
        {
            PageCount = Math.Clamp(count, 1, Slide.LastPage);
            Page = IsAsking(Phase) ? PageCount - 1 : Math.Min(Page, PageCount - 1);
        }
    }

    // The question follows the step's text, so it is on the last page.
    private static bool IsAsking(SlidePhase phase) => phase is > SlidePhase.Introduced and < SlidePhase.Revealed;

    private void Enter(SlidePhase phase)
    {
        (Phase, Page, PageCount) = (phase, IsAsking(phase) ? Slide.LastPage : 0, 1);
        Revision++;
    }
}
