namespace DynamoKv.Web.UI.Cluster.Keys;

/// <summary>Builds the links between the Keys page and the Lab.</summary>
public static class KeyLinks
{
    /// <summary>Returns the URL of a run's key list, optionally with a key selected.</summary>
    public static string GetUrl(IRunInfo session, Key? key = null) =>
        new KeyAddress(session.Name) { Key = key }.ToUrl();

    public static string GetLabUrl(IRunInfo session, Key key) =>
        $"lab/{Uri.EscapeDataString(session.Name)}?k={Uri.EscapeDataString(key.Text)}";

    public static string GetEventUrl(IRunInfo session, long number, Key key) => TextTemplate.Format(
        "lab/{0}?e={1}&k={2}", Uri.EscapeDataString(session.Name), number, Uri.EscapeDataString(key.Text));
}
