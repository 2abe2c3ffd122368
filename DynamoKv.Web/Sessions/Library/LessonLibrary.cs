// The server's library of built-in and user-saved lessons.
using DynamoKv.Engine.Lessons;
using DynamoKv.Web.Sessions.Hosting;

namespace DynamoKv.Web.Sessions.Library;

/// <summary>
/// A lesson file and its parse result. An invalid lesson is listed with its errors and does not affect other lessons.
/// </summary>
/// <param name="Id">The file name without its extension.</param>
public sealed record LessonEntry(string Id, string Text, LessonReading ParseResult)
{
    public bool IsUserSaved { get; init; }

    /// <summary>The parsed lesson, or null if the file is invalid.</summary>
    public Lesson? Lesson => ParseResult.Lesson;
}

/// <summary>Loads and caches the built-in and user-saved lessons. Thread-safe.</summary>
/// <param name="root">The scenarios folder, whose "lessons" subfolder contains the built-in lessons.</param>
/// <param name="savedFolder">The folder for user-saved lessons, or null to disable saving.</param>
public sealed class LessonLibrary(string root, BuiltInScenarios scenarios, string? savedFolder = null)
{
    public const int MaxSavedLessons = 100;

    private const string LessonsFolder = "lessons";
    private const string LecturesFolder = "lectures";

    public static LessonLibrary BuiltInOnly { get; } = new(BuiltInScenarios.DefaultRoot, BuiltInScenarios.Default);

    private readonly Lock _gate = new();
    private readonly FileTextStore? _store = savedFolder is null ? null : new FileTextStore(savedFolder);
    private readonly string _builtInFolder = Path.Combine(root, LessonsFolder);
    private readonly Lazy<LessonEntry[]> _builtIn = new(() => LoadBuiltIn(Path.Combine(root, LessonsFolder), scenarios));
    private readonly Lazy<LessonEntry[]> _lectures =
        new(() => LoadBuiltIn(Path.Combine(root, LecturesFolder), scenarios));
    private IReadOnlyList<LessonEntry>? _cachedEntries;

    /// <summary>Creates a server's library. A null data folder selects the default location.</summary>
    public static LessonLibrary Create(string? dataFolder) => new(
        BuiltInScenarios.DefaultRoot, BuiltInScenarios.Default, Path.Combine(dataFolder ?? ServerFolder.GetDefaultRoot(), LessonsFolder));

    public bool CanSave => _store is not null;

    /// <summary>The number of lessons in <see cref="All"/>. Counting parses no file.</summary>
    public int Count => ListFiles(_builtInFolder).Select(file => Path.GetFileNameWithoutExtension(file))
        .Union(_store?.GetNames() ?? []).Count();

    /// <summary>
    /// All lessons, sorted by number, with invalid lessons last. A saved lesson hides the built-in lesson with its ID.
    /// </summary>
    public IReadOnlyList<LessonEntry> All
    {
        get
        {
            lock (_gate)
            {
                return _cachedEntries ??= SortByNumber(
                    (_store?.GetNames().Select(LoadSaved).OfType<LessonEntry>() ?? [])
                    .UnionBy(_builtIn.Value, entry => entry.Id));
            }
        }
    }

    /// <summary>The valid lessons, followed by the built-in lectures, which are not listed as lessons.</summary>
    public IReadOnlyList<Lesson> Presentable =>
        [.. All.Concat(_lectures.Value).Select(entry => entry.Lesson).OfType<Lesson>()];

    /// <summary>Saves a lesson under its ID.</summary>
    /// <param name="replacedId">The ID of the lesson that is being edited and may be replaced, or null.</param>
    /// <exception cref="SaveRejectedException">
    /// The lesson is invalid or too long, its ID is taken, or the limit is reached.
    /// </exception>
    public LessonEntry Save(string text, string? replacedId)
    {
        FileTextStore.ValidateLength(text);
        var parseResult = Parse(text);
        if (parseResult.Lesson is not { } lesson)
        {
            throw new SaveRejectedException($"The lesson is invalid: {parseResult.Problems[0]}");
        }

        var store = _store ?? throw new SaveRejectedException("Lessons cannot be saved here. Download the lesson instead.");
        lock (_gate)
        {
            if (All.FirstOrDefault(entry => entry.Id == lesson.Id) is { } other && other.Id != replacedId)
            {
                throw new SaveRejectedException(
                    $"A lesson with the ID '{other.Id}' already exists. Use a different ID, or replace that lesson.");
            }

            if (All.Count(entry => entry.IsUserSaved && entry.Id != lesson.Id) >= MaxSavedLessons)
            {
                throw new SaveRejectedException($"This server has reached its limit of {MaxSavedLessons} saved lessons. Delete a lesson first.");
            }

            store.Write(lesson.Id, text);
            _cachedEntries = null;
            return All.First(entry => entry.Id == lesson.Id);
        }
    }

    /// <summary>Deletes a user-saved lesson. Does nothing if the lesson does not exist.</summary>
    public void Delete(string id)
    {
        lock (_gate)
        {
            _store?.Delete(id);
            _cachedEntries = null;
        }
    }

    public static bool IsLessonFile(string root, string file) => Path.GetRelativePath(root, file)
        .Split(Path.DirectorySeparatorChar) is [LessonsFolder or LecturesFolder, _, ..];

    public LessonEntry? Find(string id) => All.FirstOrDefault(entry => entry.Id == id);

    /// <summary>Returns a built-in lesson, even if a saved lesson hides it.</summary>
    public LessonEntry? FindBuiltIn(string id) => _builtIn.Value.FirstOrDefault(entry => entry.Id == id);

    /// <summary>Parses a lesson, resolving scenario references against the built-in scenarios.</summary>
    public LessonReading Parse(string text) => Parse(text, scenarios);

    private static LessonReading Parse(string text, BuiltInScenarios scenarios) =>
        LessonReader.Read(text, scenarios.Resolve);

    private static LessonEntry[] LoadBuiltIn(string folder, BuiltInScenarios scenarios) =>
        [.. ListFiles(folder).Select(file => Parse(file, File.ReadAllBytes(file), scenarios))];

    private static string[] ListFiles(string folder) =>
        Directory.Exists(folder) ? Directory.GetFiles(folder, "*.yaml") : [];

    private static LessonEntry[] SortByNumber(IEnumerable<LessonEntry> entries) =>
        [.. entries.OrderBy(entry => entry.Lesson?.Number ?? int.MaxValue).ThenBy(entry => entry.Id, StringComparer.Ordinal)];

    private LessonEntry? LoadSaved(string id) => _store!.Read(id) is { } bytes ? Parse(id, bytes, scenarios) with { IsUserSaved = true } : null;

    private static LessonEntry Parse(string file, byte[] bytes, BuiltInScenarios scenarios) =>
        new(Path.GetFileNameWithoutExtension(file), TextDecoding.Preview(bytes), LessonReader.Read(bytes, scenarios.Resolve));
}
