namespace DynamoKv.Web.UI.Home;

/// <summary>A numbered entry in the tour's list, which covers one or more consecutive steps.</summary>
internal sealed record TourChapter(string Title, ImmutableArray<TourStep> Steps)
{
    public static ImmutableArray<TourChapter> All =>
    [
        new(StartText.StepWrite, [TourStep.Write]),
        new(StartText.StepCrash, [TourStep.Crash]),
        new(StartText.StepUse, [TourStep.Read, TourStep.Replace]),
        new(StartText.StepRestart, [TourStep.Restart]),
        new(StartText.StepSplit, [TourStep.Split, TourStep.WriteNear, TourStep.WriteFar]),
        new(StartText.StepHeal, [TourStep.Heal, TourStep.ReadSiblings]),
    ];

    public bool IsOpen(TourState state) => Steps.Contains(state.Step);

    public bool IsDone(TourState state) => IsOpen(state) ? state.Next is null : state.Completed.Overlaps(Steps);
}
