using DynamoKv.Engine.Lessons;
using DynamoKv.Tests.UI.Course.Homework;
using DynamoKv.Web.Sessions.Library;
using DynamoKv.Web.UI.Course.Challenges;
using DynamoKv.Web.UI.Course.Devices;
using DynamoKv.Web.UI.Course.Lessons;

namespace DynamoKv.Tests.UI.Course.Devices;

/// <summary>One browser's saved progress in the built-in lessons and challenges.</summary>
internal sealed class StudentDevice
{
    public const string Site = "http://localhost/course/";

    public static IEnumerable<Lesson> Lessons => LessonLibrary.BuiltInOnly.All.Select(entry => entry.Lesson!);

    public FakeBrowserStorage Storage { get; } = new();

    public BrowserProgressStore Store => new(Storage.Connect(), LessonLibrary.BuiltInOnly, ChallengeLibrary.BuiltIn);

    public void Save(Lesson lesson, SavedLessonState state) =>
        Storage.Entries[SavedLessonState.GetStorageKey(lesson.Id)] =
            state.Serialize(lesson with { QuestionSeed = state.Seed });

    public void Save(string challenge, SavedChallengeState state) =>
        Storage.Entries[SavedChallengeState.GetStorageKey(challenge)] = state.Serialize();

    public SavedLessonState Load(Lesson lesson) =>
        SavedLessonState.Parse(Storage.Entries.GetValueOrDefault(SavedLessonState.GetStorageKey(lesson.Id)));

    public SavedChallengeState Load(string challenge) =>
        SavedChallengeState.Parse(Storage.Entries.GetValueOrDefault(SavedChallengeState.GetStorageKey(challenge)));

    public async Task<string> CreateLinkAsync() =>
        Assert.IsType<string>(ProgressLink.Create(Site, await Store.ReadAsync()));

    public Task<bool> TryMergeAsync(PortableProgress progress) =>
        Store.TryMergeAsync(progress, ImmutableDictionary<DraftConflict, bool>.Empty);

    public async Task OpenAsync(string link) =>
        Assert.True(await TryMergeAsync(Assert.IsType<PortableProgress>(ProgressLink.Read(link).Progress)));
}
