using DynamoKv.Engine.Experiments.Impact;

namespace DynamoKv.Web.UI.Experiments.Page.Impact;

/// <summary>The style classes and the symbol of a value, on the page and in the report.</summary>
internal readonly record struct ImpactMark(string? Style, string? Symbol)
{
    public static ImpactMark Choose(ImpactValue? value) => value switch
    {
        { IsMarked: true, Harm: Harm.LostWrites } => new("is-lost", "×"),
        { MatchesBaseline: true } => new("is-baseline", "≈"),
        { IsSlight: true } => new("is-harm is-slight", "▲"),
        { IsMarked: true } => new("is-harm", "▲"),
        { IsRuledOut: true } => new("is-ruled-out", "✓"),
        _ => default,
    };

    public static ImpactMark ChooseForTarget(TargetVerdict? verdict) => verdict?.Outcome switch
    {
        TargetOutcome.Met => new("is-ruled-out", "✓"),
        TargetOutcome.Missed => new("is-harm", "×"),
        _ => new("is-undecided", null),
    };
}
