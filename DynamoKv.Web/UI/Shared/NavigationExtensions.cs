namespace DynamoKv.Web.UI.Shared;

/// <summary>Reads the browser's address.</summary>
internal static class NavigationExtensions
{
    /// <summary>Returns the current path below the app's base URL, starting with a slash.</summary>
    public static string GetCurrentPath(this NavigationManager navigation) =>
        "/" + navigation.ToBaseRelativePath(navigation.Uri).Split('?', '#')[0];
}
