using System.Security.Cryptography;

namespace DynamoKv.Web.UI.Classrooms.Model;

/// <summary>
/// An active classroom, shared by all pages that display it. Pages poll <see cref="State"/> and detect changes by
/// reference comparison. Thread-safe.
/// </summary>
public sealed class Classroom
{
    private readonly Lock _gate = new();
    private readonly Lock _stateGate = new(); // Held during a write, so polling pages must never need it.
    private readonly Dictionary<object, string> _awayStudentsByPage = []; // Maps each page to its student's ID.
    private readonly ClassWriter _writer;
    private readonly TimeProvider _time;
    private volatile ClassState _state;
    private object? _controllingPage;
    private long _lastAccessTicks;
    private long _lastTeacherAccessTicks;
    private int _preparedPredictionNumber;

    internal Classroom(ClassState start, ClassWriter writer, ClassroomRuns runs, TimeProvider time)
    {
        (_state, _writer, Runs, _time) = (start, writer, runs, time);
        _lastAccessTicks = writer.ChangedAt.UtcTicks;
        runs.IsExplorationAllowed = start.IsExplorationAllowed;
    }

    public ClassroomCode Code => _state.Code;

    /// <summary>
    /// The secret to give to the browser that starts the class. Empty after a restart, because only its hash is stored.
    /// </summary>
    public string TeacherKey { get; internal set; } = "";

    /// <summary>Orders the open classes by when they started, even if the system clock has changed since.</summary>
    internal long StartOrder { get; init; }

    /// <summary>False if the class exists only in memory, so a restart ends it.</summary>
    public bool IsStored => _writer.IsStored;

    /// <summary>The reason that the last write to the archive failed, or null if it succeeded.</summary>
    public string? SaveError => _writer.Error;

    /// <summary>The time at which the class ends automatically, unless it changes before then.</summary>
    public DateTimeOffset ExpiresAt => _writer.ChangedAt + _state.Limits.Retention;

    public ClassroomRuns Runs { get; }

    public ClassState State => _state;

    public int AwayStudentCount
    {
        get
        {
            lock (_gate)
            {
                return _awayStudentsByPage.Values.Distinct(StringComparer.Ordinal).Count();
            }
        }
    }

    /// <summary>True if no page has shown the class for the idle timeout. An idle class keeps its data.</summary>
    public bool IsIdle => HasTimedOut(Volatile.Read(ref _lastAccessTicks));

    /// <summary>
    /// True if the class has neither changed nor been shown to its teacher for the idle timeout. Other visitors do not
    /// count, because every page in a former student's browser polls the class.
    /// </summary>
    public bool IsUnattended =>
        HasTimedOut(Math.Max(Volatile.Read(ref _lastTeacherAccessTicks), _writer.ChangedAt.UtcTicks));

    public void RecordAccess() => Volatile.Write(ref _lastAccessTicks, _time.GetUtcNow().UtcTicks);

    public void RecordTeacherAccess() => Volatile.Write(ref _lastTeacherAccessTicks, _time.GetUtcNow().UtcTicks);

    /// <summary>Creates a new <see cref="TeacherKey"/> for another browser, and revokes the previous key.</summary>
    public void ReplaceTeacherKey()
    {
        lock (_stateGate)
        {
            TeacherKey = ClassroomRegistry.GenerateId();
            _writer.ReplaceTeacherKey(ClassSecret.Hash(TeacherKey));
        }
    }

    public bool IsTeacherKey(string? key) => key is not null && CryptographicOperations.FixedTimeEquals(
        Encoding.UTF8.GetBytes(ClassSecret.Hash(key)), Encoding.UTF8.GetBytes(_writer.TeacherKeyHash));

    /// <summary>
    /// Applies a state transition atomically and returns its error code. The change is written to the archive before
    /// any page can see it.
    /// </summary>
    public ClassroomError Apply(Func<ClassState, ClassTransition> change)
    {
        lock (_stateGate)
        {
            RecordAccess();
            var transition = change(_state);
            if (ClassRecords.GetChanges(_state, transition.State) is { Count: > 0 } records
                && !_writer.Write(records, canRetry: !transition.MustBeSaved) && transition.MustBeSaved)
            {
                return ClassroomError.NotSaved;
            }

            _state = transition.State;
            Runs.IsExplorationAllowed = transition.State.IsExplorationAllowed;
            return transition.Error;
        }
    }

    /// <summary>Records that a student's page is not following the teacher. A null ID clears the record.</summary>
    public void SetPageAway(object page, string? member)
    {
        lock (_gate)
        {
            if (member is null)
            {
                _awayStudentsByPage.Remove(page);
            }
            else
            {
                _awayStudentsByPage[page] = member;
            }
        }
    }

    /// <summary>Gives one of the teacher's pages exclusive control of the presentation.</summary>
    /// <param name="keepsSlide">True for a lecture, which replaces the slide itself. Any other page removes it.</param>
    public void TakeControl(object page, bool keepsSlide = false)
    {
        lock (_gate)
        {
            _controllingPage = page;
        }

        if (!keepsSlide)
        {
            Apply(state => state.HideSlide());
        }
    }

    public void ReleaseControl(object page)
    {
        lock (_gate)
        {
            _controllingPage = ReferenceEquals(_controllingPage, page) ? null : _controllingPage;
        }
    }

    /// <summary>
    /// Takes control of the presentation. Returns false if another page has control or has left a slide, which a tab
    /// in the background must not replace.
    /// </summary>
    public bool TryTakeControl(object page)
    {
        lock (_gate)
        {
            _controllingPage ??= _state.Slide is null ? page : null;
            return ReferenceEquals(_controllingPage, page);
        }
    }

    public bool HasControl(object page)
    {
        lock (_gate)
        {
            return ReferenceEquals(_controllingPage, page);
        }
    }

    /// <summary>Updates the teacher's position. Calls from pages that do not have control are ignored.</summary>
    public void UpdateCursor(object page, TeacherCursor cursor)
    {
        if (HasControl(page) && cursor != _state.Cursor && Apply(state => state.SetCursor(cursor)) == ClassroomError.None)
        {
            Runs.KeepPresentedRunOpen(cursor.RunName);
        }
    }

    /// <summary>Shows a slide and its picture. Calls from pages that do not have control are ignored.</summary>
    public void ShowSlide(object page, Slide slide, TeacherCursor cursor)
    {
        if (HasControl(page) && Apply(state => state.ShowSlide(slide, cursor)) == ClassroomError.None)
        {
            Runs.KeepPresentedRunOpen(cursor.RunName);
        }
    }

    /// <summary>Returns true once per prediction. That caller must prepare the presented run.</summary>
    public bool TryClaimPreparation(ClassPrediction prediction) =>
        Interlocked.Exchange(ref _preparedPredictionNumber, prediction.Number) != prediction.Number;

    /// <summary>Retries a failed write, and frees the memory of an idle class's presented run.</summary>
    internal void Maintain()
    {
        _writer.Retry();
        if (IsIdle)
        {
            Runs.ReleasePresentedRun();
        }
    }

    /// <summary>Ends the class and deletes its data. Returns false if the archive could not be changed.</summary>
    internal bool TryEnd()
    {
        lock (_stateGate)
        {
            if (!_state.HasEnded && _writer.Delete(Runs.DeleteStudentRuns))
            {
                _state = _state.End();
                Runs.End();
                _writer.Try(Runs.DeleteStudentRuns); // A fork may have finished in the meantime.
            }

            return _state.HasEnded;
        }
    }

    private bool HasTimedOut(long sinceTicks) =>
        _time.GetUtcNow().UtcTicks - sinceTicks >= _state.Limits.IdleTimeout.Ticks;
}
