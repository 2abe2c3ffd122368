using DynamoKv.Web.UI.Sessions.Library;
using DynamoKv.Web.UI.Sessions.Simulation;

namespace DynamoKv.Web.UI.Challenges;

/// <summary>Parses the built-in challenges in time slices, because a browser does so on the input thread.</summary>
internal static class ChallengePreloader
{
    /// <summary>Returns <see cref="ChallengeLibrary.All"/> without freezing the static site.</summary>
    public static async Task<IReadOnlyList<ChallengeEntry>> LoadAllAsync(this ChallengeLibrary library)
    {
        var (root, slicer) = (BuiltInScenarios.DefaultRoot, new TimeSlicer());
        var files = OperatingSystem.IsBrowser() ? Directory.GetFiles(root, "*", SearchOption.AllDirectories) : [];
        foreach (var file in files.Where(file => ChallengeLibrary.IsChallengeFile(root, file)))
        {
            await slicer.YieldIfDueAsync(CancellationToken.None);
            library.Find(Path.GetFileNameWithoutExtension(file));
        }

        return library.All;
    }
}
