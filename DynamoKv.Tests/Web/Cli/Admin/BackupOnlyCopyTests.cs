using DynamoKv.Tests.Hosting.Startup;
using DynamoKv.Web.Hosting.Chaos;

namespace DynamoKv.Tests.Cli.Admin;

/// <summary>Tests 'backup --all' in clusters that have undelivered hints or rebuilding members.</summary>
public sealed class BackupOnlyCopyTests : IAsyncDisposable
{
    private static readonly NodeId[] Ids = [new("node-1"), new("node-2"), new("node-3"), new("node-4")];

    private readonly NodeServers _nodes = new();

    private string Folder => _nodes.Folder("backup");

    public ValueTask DisposeAsync() => _nodes.DisposeAsync();

    [Slow]
    [Fact]
    public async Task A_backup_fails_and_is_kept_if_a_hint_is_the_only_running_copy_of_a_write()
    {
        var key = await StartFourNodesAsync();
        Partition([0, 3], [[Ids[0], Ids[3]], [Ids[1], Ids[2]]]);
        await _nodes.SucceedAsync(0, "PUT", $"data/{key}");
        await _nodes.StopAsync(0);

        var backup = await RunAsync("--all", "--out", Folder, "--url", _nodes.Url(3));
        var check = await RunAsync("--check", Folder);

        var files = Directory.GetFiles(Folder, "*.backup");
        Assert.Equal(3, files.Length);
        Assert.All(files, file => Assert.DoesNotContain(key, File.ReadAllText(file), StringComparison.Ordinal));
        Assert.Equal((1, 1), (backup.Code, check.Code));
        Assert.Matches("hints for node-[23].* may be missing .*--partial", backup.Text);
        Assert.Matches("hints .* may be missing .*--partial", check.Text);
        Assert.Equal(0, (await RunAsync("--check", Folder, "--partial")).Code);
        Assert.Equal(0, (await RunAsync("--all", "--out", Folder, "--url", _nodes.Url(3), "--partial")).Code);
        Assert.Equal(1, (await RunAsync("--check", Folder)).Code);
    }

    [Slow]
    [Fact]
    public async Task A_backup_waits_for_a_hint_whose_target_has_just_restarted()
    {
        var key = await StartFourNodesAsync();
        await _nodes.StopAsync(1);
        await _nodes.SucceedAsync(0, "PUT", $"data/{key}?w=3");
        await _nodes.StopAsync(0);
        Partition([3], [[Ids[3]], [Ids[1], Ids[2]]]);
        await _nodes.StartAsync(1, "a/node-2", "--enable-chaos");
        await _nodes.SucceedAsync(3, "GET", "hints?via=node-4", key);
        await using var errors = new WaitNoteWriter();

        var backup = CliRunner.RunAsync(
            ["backup", "--all", "--out", Folder, "--url", _nodes.Url(3)], TextWriter.Null, errors);
        await Task.WhenAny(backup, errors.Waiting.Task);
        var faults = _nodes.Get<NodeFaultRegistry>(3);
        faults.Heal(Assert.Single(((INodeFaultInjector)faults).ActiveFaults).Id, "test");

        Assert.True(await backup == 0, errors.ToString());
        Assert.Contains(key, File.ReadAllText(Path.Combine(Folder, "node-2.backup")), StringComparison.Ordinal);
    }

    [Slow]
    [Fact]
    public async Task The_hints_for_one_stopped_member_do_not_fail_a_backup()
    {
        var key = await StartFourNodesAsync();
        await _nodes.StopAsync(1);
        await _nodes.SucceedAsync(0, "PUT", $"data/{key}?w=3");
        await _nodes.SucceedAsync(3, "GET", "hints?via=node-4", key);

        var backup = await RunAsync("--all", "--out", Folder, "--url", _nodes.Url(0));

        Assert.True(backup.Code == 0, backup.Text);
        Assert.Equal(0, (await RunAsync("--check", Folder)).Code);
    }

    [Slow]
    [Fact]
    public async Task Rebuilding_members_count_as_missing_although_every_member_is_saved()
    {
        await _nodes.StartClusterAsync("a", [0, 1, 2], "--enable-chaos");
        await _nodes.StopAsync(1, 2);
        Partition([0], [[Ids[0]], [Ids[1], Ids[2]]]);
        await _nodes.StartAsync(1, "empty/node-2", _nodes.Founders(0, 1, 2));
        await _nodes.StartAsync(2, "empty/node-3", _nodes.Founders(0, 1, 2));

        var backup = await RunAsync("--all", "--out", Folder, "--url", _nodes.Url(0));
        var check = await RunAsync("--check", Folder);

        Assert.Equal(3, Directory.GetFiles(Folder, "*.backup").Length);
        Assert.Equal((1, 1), (backup.Code, check.Code));
        Assert.Matches("part of the data of node-2, node-3.* may be missing", backup.Text);
    }

    [Slow]
    [Fact]
    public async Task One_of_more_than_N_members_is_saved_only_on_request()
    {
        await StartFourNodesAsync();
        var file = _nodes.Folder("node-1.backup");

        var refused = await RunAsync("--out", file, "--url", _nodes.Url(0));
        Assert.Equal((1, false), (refused.Code, File.Exists(file)));
        var accepted = await RunAsync("--out", file, "--url", _nodes.Url(0), "--one-member");

        Assert.Matches("4 members and N is 3.*--all.*--one-member", refused.Text);
        Assert.Equal(0, accepted.Code);
        Assert.Contains("lacks keys", (await RunAsync("--check", file)).Text, StringComparison.Ordinal);
    }

    private static async Task<(int Code, string Text)> RunAsync(params string[] options)
    {
        await using var output = new StringWriter();
        return (await CliRunner.RunAsync(["backup", .. options], output, output), output.ToString());
    }

    // Returns a key for which node-4 is the fallback node.
    private async Task<string> StartFourNodesAsync()
    {
        await _nodes.StartClusterAsync("a", [0, 1, 2, 3], "--enable-chaos");
        var ring = await _nodes.InspectAsync(0, node => node.Snapshot().Placement!.Current);
        return Enumerable.Range(0, 1_000).Select(number => $"cart-{number}")
            .First(key => !ring.PreferenceListOf(Key.Of(key), 3).Contains(Ids[3]));
    }

    private void Partition(int[] slots, ImmutableArray<ImmutableArray<NodeId>> groups)
    {
        foreach (var slot in slots)
        {
            _nodes.Get<NodeFaultRegistry>(slot).Inject(
                new PartitionAction("partition", groups), NodeFaultRegistry.MaxDuration, "test", isShared: false);
        }
    }

    private sealed class WaitNoteWriter : StringWriter
    {
        public TaskCompletionSource Waiting { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public override Task WriteLineAsync(string? value)
        {
            if (value?.StartsWith("Waiting", StringComparison.Ordinal) == true)
            {
                Waiting.TrySetResult();
            }

            return base.WriteLineAsync(value);
        }
    }
}
