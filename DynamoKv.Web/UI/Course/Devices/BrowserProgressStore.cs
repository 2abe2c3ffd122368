using DynamoKv.Engine.Lessons;
using DynamoKv.Web.Sessions.Library;
using DynamoKv.Web.UI.Course.Challenges;
using DynamoKv.Web.UI.Course.Lessons;
using DynamoKv.Web.UI.Course.Practice;
using DynamoKv.Web.UI.Shared.Preferences;

namespace DynamoKv.Web.UI.Course.Devices;

/// <summary>Reads and merges what this browser has saved for lessons, challenges and practice questions.</summary>
internal sealed class BrowserProgressStore(BrowserStorage storage, LessonLibrary lessons, ChallengeLibrary challenges)
{
    /// <summary>Returns the progress in everything that the student has started, without class or homework.</summary>
    public async Task<PortableProgress> ReadAsync()
    {
        var savedLessons = new Dictionary<string, SavedLessonState>();
        foreach (var (id, lesson) in ListLessons())
        {
            var saved = ParseLesson(await storage.ReadAsync(SavedLessonState.GetStorageKey(id)), lesson);
            if (saved.Progress is { Reached: > 0 } or { Marks.IsEmpty: false })
            {
                savedLessons[id] = MakePortable(saved, lesson);
            }
        }

        var savedChallenges = new Dictionary<string, SavedChallengeState>();
        foreach (var entry in await challenges.LoadAllAsync())
        {
            var saved = SavedChallengeState.Parse(await storage.ReadAsync(SavedChallengeState.GetStorageKey(entry.Id)));
            if (saved.Best is not null || saved.ReadAnswer() is { IsEmpty: false })
            {
                savedChallenges[entry.Id] = saved;
            }
        }

        var practice = PracticeScore.Parse(await storage.ReadAsync(PracticeScore.StorageKey));
        return new PortableProgress(savedLessons, savedChallenges, null) { Practice = practice.Pack() };
    }

    /// <summary>Counts the lessons and challenges that a merge skips, because the libraries lack them.</summary>
    public int CountUnknown(PortableProgress progress) =>
        progress.Lessons.Keys.Except(ListLessons().Select(known => known.Id)).Count()
        + progress.Challenges.Keys.Count(id => challenges.Find(id) is null);

    /// <summary>Returns the conflicts that a merge with these choices would have to decide. Saves nothing.</summary>
    /// <param name="choices">For each conflict that the student has decided, true to take the link's draft.</param>
    public async Task<IReadOnlyList<DraftConflict>> FindConflictsAsync(
        PortableProgress incoming, IReadOnlyDictionary<DraftConflict, bool> choices)
    {
        var conflicts = new List<DraftConflict>();
        var drafts = new DraftMerger(conflict =>
        {
            conflicts.Add(conflict);
            return choices.GetValueOrDefault(conflict);
        });
        foreach (var (key, merge) in ListMerges(incoming, drafts))
        {
            merge(await storage.ReadAsync(key));
        }

        return conflicts;
    }

    /// <summary>
    /// Returns false if the browser could not save everything. The merge can then be repeated. A conflict without a
    /// choice keeps this browser's draft.
    /// </summary>
    public async Task<bool> TryMergeAsync(PortableProgress incoming, IReadOnlyDictionary<DraftConflict, bool> choices)
    {
        var isSaved = true;
        var drafts = new DraftMerger(conflict => choices.GetValueOrDefault(conflict));
        foreach (var (key, merge) in ListMerges(incoming, drafts))
        {
            isSaved &= await storage.TryUpdateAsync(key, merge);
        }

        return isSaved;
    }

    /// <summary>Lists each storage key that the link affects, with the function that computes its new text.</summary>
    private IEnumerable<(string Key, Func<string?, string> Merge)> ListMerges(
        PortableProgress incoming, DraftMerger drafts)
    {
        foreach (var (id, lesson) in ListLessons())
        {
            if (incoming.Lessons.TryGetValue(id, out var saved))
            {
                yield return (SavedLessonState.GetStorageKey(id), own => MergeLesson(lesson, own, saved, drafts));
            }
        }

        foreach (var (id, saved) in incoming.Challenges)
        {
            if (challenges.Find(id) is { } entry)
            {
                yield return (
                    SavedChallengeState.GetStorageKey(id),
                    own => drafts.MergeChallenge(id, entry.Challenge, SavedChallengeState.Parse(own), saved).Serialize());
            }
        }

        if (incoming.Practice is { } practice)
        {
            yield return (
                PracticeScore.StorageKey,
                own => PracticeScore.Parse(own).Merge(PracticeScore.Unpack(practice)).Serialize());
        }
    }

    private static string MergeLesson(Lesson lesson, string? own, SavedLessonState incoming, DraftMerger drafts)
    {
        // Parsing also adapts the link to a lesson that has been revised since.
        var adapted = ParseLesson(incoming.Serialize(), lesson);
        var merged = ProgressMerger.Merge(lesson, ParseLesson(own, lesson), adapted, drafts);
        return merged.Serialize(lesson with { QuestionSeed = merged.Seed });
    }

    /// <summary>Like the lesson's page, ignores progress that is past the last step.</summary>
    private static SavedLessonState ParseLesson(string? text, Lesson lesson)
    {
        var saved = SavedLessonState.Parse(text, lesson);
        return saved.Progress.Reached < lesson.Steps.Length ? saved : saved with { Progress = LessonProgress.Begin };
    }

    /// <summary>Drops the run and the feedback about that run, which belong to this browser.</summary>
    private static SavedLessonState MakePortable(SavedLessonState saved, Lesson lesson)
    {
        var marks = saved.Progress.Marks.ToImmutableSortedDictionary(
            mark => mark.Key, mark => mark.Value with { Told = null }, StringComparer.Ordinal);
        return new SavedLessonState(saved.Progress with { Marks = marks }, null, 0)
        {
            StepIds = [.. lesson.Steps.Select(step => step.Id)],
            Seed = saved.Seed,
            Moves = saved.Moves,
        };
    }

    private IEnumerable<(string Id, Lesson Lesson)> ListLessons() =>
        lessons.All.Where(entry => entry.Lesson is not null).Select(entry => (entry.Id, entry.Lesson!));
}
