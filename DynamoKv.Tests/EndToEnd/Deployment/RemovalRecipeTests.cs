using System.Diagnostics;

namespace DynamoKv.Tests.Deployment;

/// <summary>Runs the manual's commands that remove a node, with shell functions in place of Kubernetes.</summary>
public sealed class RemovalRecipeTests
{
    private const string Substitutes = """
        kv() {
          echo "${KV_POD:-dynamokv-0}: $*" >&2
          case $2 in
            plan) echo 'To apply this plan, run: dynamokv admin commit --plan 0123456789ab --give-up dynamokv-3' ;;
            status) echo "$STATUS" ;;
          esac
        }
        kubectl() { echo "kubectl $*" >&2; }
        perl() { :; }
        """;

    [Theory]
    [InlineData("{\"kept_rows\":0}", true)]
    [InlineData("{\"kept_rows\":10}", false)]
    [InlineData("{}", false)]
    public async Task Commits_by_id_and_deletes_the_volume_only_if_no_rows_were_kept(string status, bool isDeleted)
    {
        Requires.Bash();
        var page = await File.ReadAllTextAsync(
            Repository.GetPath("docs/operate/kubernetes.md"), TestContext.Current.CancellationToken);
        var section = page.Split("### Remove a node")[1].Split("\n#")[0];
        var blocks = section.Split("```sh").Skip(1).Select(block => block.Split("```")[0]);
        var start = new ProcessStartInfo("bash", ["-c", Substitutes + string.Concat(blocks)])
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        start.Environment["STATUS"] = status;

        using var process = Process.Start(start)!;
        var calls = await process.StandardError.ReadToEndAsync(TestContext.Current.CancellationToken);

        Assert.Contains("dynamokv-0: admin commit --plan 0123456789ab\n", calls, StringComparison.Ordinal);
        Assert.Contains("dynamokv-3: admin status --json\n", calls, StringComparison.Ordinal);
        Assert.Equal(isDeleted, calls.Contains("kubectl delete pvc", StringComparison.Ordinal));
    }
}
