namespace DynamoKv.Web.UI.Classrooms;

/// <summary>The address that students type to join a class.</summary>
internal static class ClassAddress
{
    /// <summary>Returns the address without its scheme, for an audience to read.</summary>
    public static string Format(NavigationManager navigation) => navigation.ToAbsoluteUri("class")
        .GetComponents(UriComponents.Host | UriComponents.Port | UriComponents.Path, UriFormat.Unescaped);
}
