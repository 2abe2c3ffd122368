using DynamoKv.Benchmarks.Exercises.Mistakes;
using DynamoKv.Benchmarks.Exercises.Solutions;
using DynamoKv.Engine.Testing;
using DynamoKv.Exercises;
using DynamoKv.Exercises.Checks;

namespace DynamoKv.Benchmarks.Exercises;

/// <summary>The solutions with which the checks of the exercises are themselves tested.</summary>
public static class ExerciseCatalog
{
    public static IReadOnlyList<ExerciseSolution> References { get; } =
    [
        Growing((device, key) => new ReferenceGrowingCart(device, key)),
        Editable((device, key) => new ReferenceEditableCart(device, key)),
        Counter((device, key) => new ReferenceVisitCounter(device, key)),
        Status((device, key) => new ReferenceUserStatus(device, key)),
        Upload(device => new ReferenceUploader(device)),
        Lock(nameof(ReferenceLockChallenge), ReferenceLockChallenge.RunAsync),
    ];

    /// <summary>The first attempts in the starter project, followed by the planted mistakes.</summary>
    public static IReadOnlyList<ExerciseSolution> Wrong { get; } =
    [
        Growing((device, key) => new GrowingCart(device, key)),
        Editable((device, key) => new EditableCart(device, key)),
        Counter((device, key) => new VisitCounter(device, key)),
        Status((device, key) => new UserStatus(device, key)),
        Upload(device => new Uploader(device)),
        Lock(nameof(LockChallenge), LockChallenge.RunAsync),
        Growing((device, key) => new GrowingCartMistakes.WritesWithoutContext(device, key)),
        Growing((device, key) => new GrowingCartMistakes.TreatsUnknownAsApplied(device, key)),
        Growing((device, key) => new GrowingCartMistakes.TrustsConditionalWrites(device, key)),
        Growing((device, key) => new GrowingCartMistakes.DoesNothing(device, key)),
        Growing((device, key) => new GrowingCartMistakes.SharesStaticMemory(device, key)),
        Editable((device, key) => new EditableCartMistakes.RemovesForever(device, key)),
        Editable((device, key) => new EditableCartMistakes.TrustsDeviceClocks(device, key)),
        Editable((device, key) => new EditableCartMistakes.CountsAdditionsAndRemovals(device, key)),
        Editable((device, key) => new EditableCartMistakes.RemovesOnlyTagsInLatestRead(device, key)),
        Counter((device, key) => new VisitCounterMistakes.NeverRetries(device, key)),
        Counter((device, key) => new VisitCounterMistakes.CreatesAnIdForEachAttempt(device, key)),
        Counter((device, key) => new VisitCounterMistakes.TakesItsTotalFromARead(device, key)),
        Counter((device, key) => new VisitCounterMistakes.AddsUpSiblings(device, key)),
        Growing((device, key) => new MergeableTypeMistakes.KeepsASharedSet(device, key)),
        Editable((device, key) => new MergeableTypeMistakes.KeepsASharedSet(device, key)),
        Counter((device, key) => new MergeableTypeMistakes.CountsInAHelper(device, key)),
        Status((device, key) => new UserStatusMistakes.ReadsAllReplicas(device, key)),
        Status((device, key) => new UserStatusMistakes.UsesMajorityQuorums(device, key)),
        Status((device, key) => new UserStatusMistakes.AlwaysPrefersItsOwnWrite(device, key)),
        Status((device, key) => new UserStatusMistakes.UsesItsOwnWriteOnlyIfKeyIsMissing(device, key)),
        Status((device, key) => new UserStatusMistakes.TrustsDeviceClocks(device, key)),
        Upload(device => new UploaderMistakes.RetriesAtOnce(device)),
        Upload(device => new UploaderMistakes.HasNoJitter(device)),
        Upload(device => new UploaderMistakes.HasNoCap(device)),
        Upload(device => new UploaderMistakes.NeverResetsItsBackoff(device)),
        Upload(device => new UploaderMistakes.GivesUp(device)),
        Lock("ExpectsExactlyOneWinner", LockChallengeMistakes.ExpectsExactlyOneWinnerAsync),
        Lock("CountsTurnsAsOverlap", LockChallengeMistakes.CountsTurnsAsOverlapAsync),
        Lock("LooksForSiblings", LockChallengeMistakes.LooksForSiblingsAsync),
        Lock("AssertsNothing", LockChallengeMistakes.AssertsNothingAsync),
        Lock("AlwaysFails", LockChallengeMistakes.AlwaysFailsAsync),
    ];

    private static ExerciseSolution Growing<T>(Func<Device, string, T> create)
        where T : class, ICart => new(1, typeof(T).Name, options => GrowingCartCheck.HuntAsync(create, options));

    private static ExerciseSolution Editable<T>(Func<Device, string, T> create)
        where T : class, IEditableCart =>
        new(2, typeof(T).Name, options => EditableCartCheck.HuntAsync(create, options));

    private static ExerciseSolution Counter<T>(Func<Device, string, T> create)
        where T : class, ICounter => new(3, typeof(T).Name, options => VisitCounterCheck.HuntAsync(create, options));

    private static ExerciseSolution Status<T>(Func<Device, string, T> create)
        where T : class, IUserStatus => new(4, typeof(T).Name, options => UserStatusCheck.HuntAsync(create, options));

    private static ExerciseSolution Upload<T>(Func<Device, T> create)
        where T : class, IUploader => new(5, typeof(T).Name, options => UploaderCheck.HuntAsync(create, options));

    private static ExerciseSolution Lock(string name, Func<SimulatedWorld, Func<string, ILock>, Task> test) =>
        new(6, name, options => LockChallengeCheck.HuntAsync(test, options));
}
