namespace DynamoKv.Web.UI.Classrooms;

/// <summary>The addresses at which teachers run a class and students join it.</summary>
internal static class ClassAddress
{
    /// <summary>A top-level path would take "/teach" away from the base paths that a server accepts.</summary>
    public const string TeachPath = "class/teach";

    /// <summary>Returns the students' address without its scheme, for an audience to read.</summary>
    public static string Format(NavigationManager navigation) => navigation.ToAbsoluteUri("class")
        .GetComponents(UriComponents.Host | UriComponents.Port | UriComponents.Path, UriFormat.Unescaped);
}
