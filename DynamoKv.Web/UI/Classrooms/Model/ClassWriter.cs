using DynamoKv.Engine.Archive.Classes;

namespace DynamoKv.Web.UI.Classrooms.Model;

/// <summary>Writes one class's records to the archive, and retries failed writes. Thread-safe.</summary>
/// <param name="store">Null if the class exists only in memory.</param>
internal sealed class ClassWriter(
    IClassStore? store, ClassroomCode code, string teacherKeyHash, DateTimeOffset changedAt, TimeProvider time)
{
    private readonly Lock _gate = new();
    private Dictionary<string, string?> _unsaved = [];
    private long _changedAtTicks = changedAt.UtcTicks;
    private volatile string? _error;
    private volatile string _teacherKeyHash = teacherKeyHash;
    private bool _needsRetry;
    private bool _isDeleted;

    public string TeacherKeyHash => _teacherKeyHash;

    public bool IsStored => store is not null;

    public DateTimeOffset ChangedAt => new(Volatile.Read(ref _changedAtTicks), TimeSpan.Zero);

    /// <summary>The reason that the last write failed, or null if it succeeded.</summary>
    public string? Error => _error;

    /// <summary>Writes records, along with any that earlier writes left unsaved. Returns false on a failure.</summary>
    /// <param name="canRetry">Whether the change takes effect even if the write fails.</param>
    /// <param name="isActivity">Whether the write advances <see cref="ChangedAt"/>.</param>
    public bool Write(IReadOnlyDictionary<string, string?> records, bool canRetry = true, bool isActivity = true)
    {
        lock (_gate)
        {
            if (isActivity)
            {
                Volatile.Write(ref _changedAtTicks, time.GetUtcNow().UtcTicks);
            }

            var all = new Dictionary<string, string?>(_unsaved);
            foreach (var (key, value) in records)
            {
                all[key] = value;
            }

            var isSaved = TryWrite(all);
            _unsaved = isSaved ? [] : canRetry ? all : _unsaved;
            _needsRetry |= !isSaved && canRetry;
            return isSaved;
        }
    }

    public void ReplaceTeacherKey(string hash)
    {
        _teacherKeyHash = hash;
        Write(ImmutableDictionary<string, string?>.Empty);
    }

    public void Retry()
    {
        lock (_gate)
        {
            if (_needsRetry && TryWrite(_unsaved))
            {
                (_unsaved, _needsRetry) = ([], false);
            }
        }
    }

    /// <summary>Deletes the class and ignores later writes. Returns false on a failure.</summary>
    /// <param name="deleteRuns">Called first, because the class's records are the only list of its runs.</param>
    public bool Delete(Action deleteRuns)
    {
        if (!Try(deleteRuns))
        {
            return false;
        }

        lock (_gate)
        {
            return _isDeleted = Try(() => store?.Delete(code.Text));
        }
    }

    /// <summary>Changes the archive. A failure sets <see cref="Error"/> and returns false.</summary>
    public bool Try(Action change)
    {
        try
        {
            change();
            _error = null;
            return true;
        }
        catch (Exception exception) when (exception is StoreFullException or StoreFailedException)
        {
            _error = exception.Message;
            return false;
        }
    }

    private bool TryWrite(Dictionary<string, string?> records) =>
        _isDeleted || Try(() => store?.Write(code.Text, _teacherKeyHash, ChangedAt, records));
}
