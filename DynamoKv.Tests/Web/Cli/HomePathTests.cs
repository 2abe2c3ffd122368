using DynamoKv.Tests.Storage;
using DynamoKv.Web.Cli;
using DynamoKv.Web.Hosting.Configuration;
using Microsoft.Extensions.Configuration;

namespace DynamoKv.Tests.Cli;

/// <summary>Tests where a leading "~" means the home folder. No test writes to the home folder.</summary>
public sealed class HomePathTests
{
    private static readonly string InHome = Path.Join(
        Environment.GetFolderPath(Environment.SpecialFolder.UserProfile, Environment.SpecialFolderOption.DoNotVerify),
        "x.html");

    [Theory]
    [InlineData("~", "home/")]
    [InlineData("~/store", "home/store")]
    [InlineData("~ann/store", "~ann/store")]
    [InlineData("./~/store", "./~/store")]
    [InlineData("", "")]
    public void Only_a_leading_tilde_segment_is_expanded(string path, string expected)
    {
        using var folder = new TemporaryFolder();

        Assert.Equal(expected, HomePath.Expand(path, "home/", folder.Path));
    }

    [Fact]
    public void An_existing_folder_named_tilde_stays_in_use()
    {
        using var folder = new TemporaryFolder();
        Directory.CreateDirectory(Path.Combine(folder.Path, "~"));

        Assert.Equal("~/store", HomePath.Expand("~/store", "home", folder.Path));
    }

    [Theory]
    [InlineData("run ~/x.html")]
    [InlineData("run a --out=~/x.html")]
    [InlineData("experiment pbs ~/x.html")]
    [InlineData("hunt a --out ~/x.html")]
    [InlineData("check ~/x.html")]
    [InlineData("compare a b --out=~/x.html")]
    [InlineData("merge ~/x.html --out a")]
    [InlineData("grade a b --roster=~/x.html")]
    [InlineData("validate ~/x.html")]
    [InlineData("exercises ~/x.html")]
    [InlineData("secrets ~/x.html")]
    [InlineData("backup --out=~/x.html")]
    [InlineData("backup --check=~/x.html")]
    [InlineData("restore --file=~/x.html")]
    [InlineData("restore --data=~/x.html")]
    [InlineData("compact --data=~/x.html")]
    [InlineData("keys --ca=~/x.html")]
    [InlineData("admin status --token-file=~/x.html")]
    public void Paths_of_commands_are_expanded(string commandLine) => Assert.Contains(InHome, GetTokens(commandLine));

    [Theory]
    [InlineData("put ~/x.html ~/x.html")]
    [InlineData("keys --prefix=~/x.html")]
    [InlineData("admin where ~/x.html")]
    [InlineData("check a --initial=~/x.html")]
    public void Keys_and_values_are_not_expanded(string commandLine) =>
        Assert.DoesNotContain(InHome, GetTokens(commandLine));

    [Theory]
    [InlineData("DynamoKv:Storage:Folder", true)]
    [InlineData("DynamoKv:Simulation:DataFolder", true)]
    [InlineData("DynamoKv:Security:NodeKey", true)]
    [InlineData("Kestrel:Certificates:Default:KeyPath", true)]
    [InlineData("Kestrel:Endpoints:Https:Certificate:path", true)]
    [InlineData("Kestrel:Certificates:Default:Password", false)]
    [InlineData("DynamoKv:Security:ClusterSecret", false)]
    public void Only_settings_that_hold_paths_are_expanded(string key, bool isPath)
    {
        using var configuration = new ConfigurationManager();
        configuration.AddCommandLine([$"--{key}=~/x.html"]);

        HomePath.ExpandSettings(configuration);

        Assert.Equal(isPath ? InHome : "~/x.html", configuration[key]);
    }

    private static IEnumerable<string> GetTokens(string commandLine) =>
        CommandLine.ParseArguments(commandLine.Split(' ')).Result.Tokens.Select(token => token.Value);
}
