using DynamoKv.Engine.Checking.Histories;

namespace DynamoKv.Engine.Experiments.Impact;

/// <summary>Names the causes of failed requests.</summary>
internal static class FailureCauseNames
{
    /// <summary>Returns the name, which with underscores for spaces is also the suffix of a CSV column.</summary>
    public static string GetName(this FailureCause cause) => cause switch
    {
        FailureCause.TooFewReplicas => "too few replicas",
        FailureCause.Timeout => "timeout",
        FailureCause.Overload => "overload",
        FailureCause.SiblingLimit => "sibling limit",
        _ => "other",
    };
}
