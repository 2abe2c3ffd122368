// The lessons that a server has.
using DynamoKv.Engine.Lessons;
using DynamoKv.Engine.Scenarios;

namespace DynamoKv.Web.Sessions.Library;

/// <summary>A lesson of the library.</summary>
/// <param name="Id">What it is called: its file without the ending.</param>
/// <param name="Text">Its text.</param>
/// <param name="Reading">What the reader says of it: a broken one is listed with its problems, and takes no other down.</param>
public sealed record LessonEntry(string Id, string Text, LessonReading Reading)
{
    /// <summary>Whether somebody wrote and saved it here.</summary>
    public bool IsOwn { get; init; }

    /// <summary>The lesson; null: it is broken.</summary>
    public Lesson? Lesson => Reading.Lesson;
}

/// <summary>
/// The lessons that came with the server, files of a folder beside the program, and those that people saved. Each is
/// read once. Thread-safe.
/// </summary>
/// <param name="root">The folder of the scenarios; their lessons stand in a folder of it. One that is not there holds none.</param>
/// <param name="scenarios">Where lessons find the scenarios that they name.</param>
/// <param name="saved">The folder of what people save, made when it is needed; null: nothing can be saved here.</param>
public sealed class LessonLibrary(string root, BuiltInScenarios scenarios, string? saved = null)
{
    /// <summary>The most lessons of people's own that are kept.</summary>
    public const int MaxOwn = 100;

    private const string Folder = "lessons";

    /// <summary>The lessons beside the program.</summary>
    public static LessonLibrary Standard { get; } = new(BuiltInScenarios.StandardRoot, new BuiltInScenarios(BuiltInScenarios.StandardRoot));

    private readonly Lock _gate = new();
    private readonly SavedTexts? _texts = saved is null ? null : new SavedTexts(saved);
    private readonly Lazy<LessonEntry[]> _builtIn = new(() => Load(Path.Combine(root, Folder), scenarios));
    private IReadOnlyList<LessonEntry>? _all;

    /// <summary>The library of a server.</summary>
    /// <param name="dataFolder">Where the server keeps its data; null: at the usual place.</param>
    public static LessonLibrary Of(string? dataFolder) => new(
        BuiltInScenarios.StandardRoot, new BuiltInScenarios(BuiltInScenarios.StandardRoot), Path.Combine(dataFolder ?? ServerFolder.StandardRoot(), Folder));

    /// <summary>Whether lessons can be saved here.</summary>
    public bool Keeps => _texts is not null;

    /// <summary>All of them, in the order of their numbers; those that are broken come last.</summary>
    public IReadOnlyList<LessonEntry> All
    {
        get
        {
            lock (_gate)
            {
                return _all ??= InOrder(_builtIn.Value.Concat(_texts?.Names().Select(Own).OfType<LessonEntry>() ?? []));
            }
        }
    }

    /// <summary>Saves a lesson under its id.</summary>
    /// <param name="text">The lesson.</param>
    /// <param name="replaced">The id of the one that it may replace, since it was made of it; null: none.</param>
    /// <exception cref="NotSavedException">When it is invalid, too long, one too many, or another one has its id.</exception>
    /// <exception cref="IOException">When the disk does not take it.</exception>
    public LessonEntry Save(string text, string? replaced)
    {
        ArgumentNullException.ThrowIfNull(text);
        SavedTexts.Check(text);
        var reading = Read(text);
        if (reading.Lesson is not { } lesson)
        {
            throw new NotSavedException($"The lesson is invalid: {reading.Problems[0]}");
        }

        var texts = _texts ?? throw new NotSavedException("Lessons cannot be saved here. Download the lesson instead.");
        lock (_gate)
        {
            if (All.FirstOrDefault(entry => entry.Id == lesson.Id) is { } other && !(other.IsOwn && other.Id == replaced))
            {
                throw new NotSavedException($"A lesson with the ID '{other.Id}' already exists. Use a different ID{(other.IsOwn ? ", or edit the existing lesson from the Lessons page" : "")}.");
            }

            if (All.Count(entry => entry.IsOwn && entry.Id != lesson.Id) >= MaxOwn)
            {
                throw new NotSavedException($"This server has reached its limit of {MaxOwn} saved lessons. Delete a lesson first.");
            }

            texts.Write(lesson.Id, text);
            _all = null;
            return All.First(entry => entry.Id == lesson.Id);
        }
    }

    /// <summary>Deletes one of people's own; nothing happens when it is gone already.</summary>
    public void Delete(string id)
    {
        lock (_gate)
        {
            _texts?.Delete(id);
            _all = null;
        }
    }

    /// <summary>Whether a file of the folder of the scenarios is a lesson.</summary>
    public static bool IsLesson(string root, string file) =>
        Path.GetRelativePath(root, file).StartsWith(Folder + Path.DirectorySeparatorChar, StringComparison.Ordinal);

    /// <summary>A lesson by its name; null: there is none.</summary>
    public LessonEntry? Find(string id) => All.FirstOrDefault(entry => entry.Id == id);

    /// <summary>What the reader says of a text, with the scenarios of the server at hand.</summary>
    public LessonReading Read(string text) => Read(text, scenarios);

    private static LessonReading Read(string text, BuiltInScenarios scenarios) =>
        LessonReader.Read(text, FindIn(scenarios));

    private static Func<string, ScenarioFile?> FindIn(BuiltInScenarios scenarios) =>
        name => scenarios.All.FirstOrDefault(entry => entry.Id == name)?.Reading.File;

    private static LessonEntry[] Load(string folder, BuiltInScenarios scenarios) => !Directory.Exists(folder) ? [] :
        [.. Directory.EnumerateFiles(folder, "*.yaml").Select(file => Read(file, File.ReadAllBytes(file), scenarios))];

    private static LessonEntry[] InOrder(IEnumerable<LessonEntry> entries) =>
        [.. entries.OrderBy(entry => entry.Lesson?.Number ?? int.MaxValue).ThenBy(entry => entry.Id, StringComparer.Ordinal)];

    private LessonEntry? Own(string id) => _texts!.Read(id) is { } bytes ? Read(id, bytes, scenarios) with { IsOwn = true } : null;

    private static LessonEntry Read(string file, byte[] bytes, BuiltInScenarios scenarios) =>
        new(Path.GetFileNameWithoutExtension(file), TextDecoding.Show(bytes), LessonReader.Read(bytes, FindIn(scenarios)));
}
