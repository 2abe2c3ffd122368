namespace DynamoKv.Web.Cli;

/// <summary>The numbered subfolders in which a command keeps the results that it would otherwise overwrite.</summary>
internal static class PreviousResultsFolder
{
    /// <summary>Creates the first unused one of previous-1, previous-2 and so on, and returns its path.</summary>
    public static string Create(string folder)
    {
        var path = Enumerable.Range(1, int.MaxValue)
            .Select(number => Path.Combine(folder, $"previous-{number}"))
            .First(candidate => !Path.Exists(candidate));
        Directory.CreateDirectory(path);
        return path;
    }
}
