namespace DynamoKv.Web.UI.Home;

/// <summary>The values that the tour writes to the cart.</summary>
internal static class TourValues
{
    public const string First = "milk";
    public const string Second = "bread";
    public const string Near = "eggs";
    public const string Far = "tea";

    /// <summary>Returns a value that differs from the stored one, even if the user repeats the step.</summary>
    public static string GetReplacement(TourCluster cluster) =>
        cluster.GetValues(cluster.UpReplicas).Contains(Second) ? First : Second;
}
