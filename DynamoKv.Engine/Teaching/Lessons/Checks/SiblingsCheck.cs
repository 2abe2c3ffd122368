using static DynamoKv.Engine.Texts.NumberText;

namespace DynamoKv.Engine.Lessons.Checks;

/// <summary>Checks the number of live versions of a key, merged across all nodes.</summary>
internal sealed record SiblingsCheck(Key Key, int Count) : LessonCheck
{
    /// <inheritdoc/>
    public override string Words => $"{Key} has {FormatCount(Count, "live version")}";

    /// <inheritdoc/>
    public override bool IsOfPicture => true;

    /// <inheritdoc/>
    public override CheckResult Look(LessonMoment moment) => CheckResult.Now(Merge(moment).LiveCount == Count, moment);

    internal override string Observe(LessonMoment moment) => Merge(moment) is { LiveCount: > 0 } merged
        ? $"{Key} has {FormatCount(merged.LiveCount, "live version")}: {RequestDescriber.ListValues(merged)}."
        : $"{Key} has no value.";

    private SiblingSet Merge(LessonMoment moment) => moment.Snapshot.Nodes.Values
        .Select(view => view.Rows.GetValueOrDefault(Key, SiblingSet.Empty)).Aggregate(SiblingSet.Empty, moment.Options.VersionRules.Merge);
}
