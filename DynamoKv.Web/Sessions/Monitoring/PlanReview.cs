namespace DynamoKv.Web.Sessions.Monitoring;

/// <summary>The warning that is displayed with a plan, and the consent of an operator who has read it.</summary>
/// <param name="Warning">Lines about the members that are down, or an empty string if there are none.</param>
/// <param name="Consent">The members of which the warning says that their data is given up.</param>
internal sealed record PlanReview(string Warning, PlanConsent Consent)
{
    public static PlanReview None { get; } = new("", PlanConsent.None);
}
