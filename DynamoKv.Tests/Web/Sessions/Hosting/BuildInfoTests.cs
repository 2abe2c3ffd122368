// Tests the version and commit that a server reports.
using DynamoKv.Web.Sessions.Hosting;

namespace DynamoKv.Tests.Sessions.Hosting;

public sealed class BuildInfoTests
{
    [Theory]
    [InlineData("0.1.0+ada8de1", "0.1.0", "ada8de1")]
    [InlineData("0.2.0-rc.1+nightly.ada8de1", "0.2.0-rc.1", "ada8de1")]
    [InlineData("0.1.0", "0.1.0", null)]
    [InlineData("0.1.0+", "0.1.0", null)]
    [InlineData("", "unknown", null)]
    [InlineData(null, "unknown", null)]
    public void Parse_splits_the_version_and_the_commit_hash(string? text, string version, string? commit) =>
        Assert.Equal(new BuildInfo(version, commit), BuildInfo.Parse(text));

    [Fact]
    public void Commit_hash_is_set_only_when_built_from_a_git_checkout()
    {
        var isCheckout = Path.Exists(Repository.GetPath(".git"));
        if (isCheckout)
        {
            Assert.Matches("^[0-9a-f]{40}$", BuildInfo.Current.Commit);
        }
        else
        {
            Assert.Null(BuildInfo.Current.Commit);
        }
    }
}
