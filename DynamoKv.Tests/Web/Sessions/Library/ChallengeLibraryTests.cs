using DynamoKv.Tests.Challenges;
using DynamoKv.Tests.Storage;
using DynamoKv.Web.Sessions.Library;

namespace DynamoKv.Tests.Sessions.Library;

/// <summary>Tests the loading of the built-in challenges.</summary>
public sealed class ChallengeLibraryTests
{
    [Fact]
    public void Every_challenge_in_the_repository_ships_with_the_server() => Assert.Equal(
        ChallengeFiles.Names,
        ChallengeLibrary.BuiltIn.All.Select(entry => entry.Challenge?.Id).Order(StringComparer.Ordinal));

    [Fact]
    public void An_invalid_file_is_listed_last_and_no_file_is_a_scenario()
    {
        using var root = new TemporaryFolder();
        var folder = Directory.CreateDirectory(Path.Combine(root.Path, "challenges")).FullName;
        File.WriteAllText(Path.Combine(folder, "broken.yaml"), "dynamokv_challenge: 1");
        File.WriteAllText(Path.Combine(folder, "stale-read.yaml"), ChallengeFiles.ReadText("stale-read"));

        var library = new ChallengeLibrary(root.Path);

        Assert.Equal(["stale-read", "broken"], library.All.Select(entry => entry.Id));
        Assert.NotEmpty(library.Find("broken")!.ParseResult.Problems);
        Assert.Null(library.Find("../challenges/broken"));
        Assert.Empty(new BuiltInScenarios(root.Path).All);
    }
}
