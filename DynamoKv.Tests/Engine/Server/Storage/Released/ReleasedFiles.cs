using System.IO.Compression;

namespace DynamoKv.Tests.Storage.Released;

/// <summary>
/// Data written by released versions. Each file is named after the commit that wrote it.
/// </summary>
/// <remarks>
/// To add a release, use its build to create these files, and compress them with gzip:
/// <list type="bullet">
/// <item>The <c>replica.db</c> and a <c>backup</c> of <c>node-1</c>, and an <c>export</c>, all from a three-node
/// cluster. The cluster must contain <c>key-0</c> to <c>key-9</c>, a <c>cart</c> with two siblings, a deleted key
/// <c>gone</c>, and a 100,000-byte value <c>large</c>. It must also have reaped one tombstone. <c>ReleasedDataTests</c>
/// lists the values and a context of <c>cart</c>. The database also holds an uncommitted plan, with the join of
/// <c>node-4</c> and a change to N=3, R=1 and W=3.</item>
/// <item><c>given-up.db</c>, the database of <c>node-1</c> in a four-node cluster whose other members are stopped. The
/// operator has committed the leave of <c>node-4</c>, and then run <c>admin forget</c> for <c>node-3</c>. The change
/// must still be pending, because its completion deletes these decisions.</item>
/// <item><c>new-disk.db</c>, the database of <c>node-1</c> after its first start on a new disk. The other two members
/// must be stopped, because the new-disk exemption ends when every member has gossiped.</item>
/// <item><c>imported.db</c>, the database of <c>node-1</c> in a new one-node cluster that has imported that
/// <c>backup</c>.</item>
/// <item><c>archive.db</c> from a simulator with a <c>cart</c>, a fault <c>x</c>, a finished run of
/// <c>figure-three</c>, the experiment <c>figure-3</c>, a second experiment that loses puts and deletes under two
/// overlapping faults, and a class whose downloaded results are <c>class.csv</c>. The second experiment also needs a
/// rate change, a crash without a duration, a refused command, a fault that never starts and a join. It sets
/// <c>cluster.service</c>, <c>retry.policy</c> and <c>follow_membership</c>, and <c>nodes.csv</c> is from a run of the
/// same file. The main run also has a put that was refused for its context, and clock, slow and link faults that have
/// ended. <c>ReleasedEventTests</c> lists them. Start <c>figure-three</c> through the API, to make it public.</item>
/// <item><c>production.db</c>, a second archive, whose results later versions need not repeat. Its main run has a
/// <c>cart</c>. Its second run has the production profile, five preloaded keys, a put of <c>cart</c>, one passing
/// assertion, and the owner with the browser key <c>example-browser-key</c>. It also has a finished sweep with that
/// profile and a harmful fault, whose exported means are <c>sweep-means.csv</c>, and a second sweep that was canceled
/// after its first runs.</item>
/// <item><c>results.tar</c>, with the contents of the folder that <c>run --baseline</c> wrote for a scenario named
/// <c>released</c>. The scenario has a fault, two cells and two seeds. Use relative paths, because the manifest records
/// the command.</item>
/// <item><c>cache.jsonl</c>, with the key, content type and Base64 value of entries that <c>DynamoKvCache</c> stored.
/// <c>ReleasedCacheTests</c> lists the calls.</item>
/// <item><c>recording.jsonl</c> from a real run with one passing assertion, in which the clock of node B is 250 ms
/// behind.</item>
/// <item>An <c>assignment.yaml</c> with every kind of item, a <c>submission.yaml</c> with the version and the
/// assignment's hash, and their <c>grades.csv</c>.</item>
/// <item>A <c>scenario-assignment.yaml</c> with the plain profile, a <c>scenario-submission.yaml</c> that was exported
/// from a run that solves it, and their <c>scenario-grades.csv</c>.</item>
/// <item>A <c>progress-link</c> with a lesson, the moves of a solved task, a challenge and a class membership.
/// <c>ReleasedTeachingTests</c> lists the values.</item>
/// </list>
/// </remarks>
internal static class ReleasedFiles
{
    private const string QuickTierCommit = "d2f2eac4c";

    private static readonly string Folder = Repository.GetPath("DynamoKv.Tests/Engine/Server/Storage/Released");

    /// <summary>Returns the commits that have a file of the given kind, such as "replica.db".</summary>
    public static TheoryData<string> GetCommitsWithFile(string kind) => [.. ListCommits(kind)];

    /// <summary>Returns the same commits, all but one in the slow tier, for a test that starts a server.</summary>
    public static TheoryData<string> GetTieredCommitsWithFile(string kind) =>
        ListCommits(kind).SlowExcept(QuickTierCommit);

    public static FileStream OpenPacked(string commit, string kind) =>
        File.OpenRead(Path.Combine(Folder, $"{commit}.{kind}.gz"));

    /// <summary>
    /// Decompresses a test file into the folder and returns its path. The file kind becomes the file name.
    /// </summary>
    public static string Unpack(string commit, string kind, string folder)
    {
        var path = Path.Combine(Directory.CreateDirectory(folder).FullName, kind);
        using var source = OpenPacked(commit, kind);
        using var packed = new GZipStream(source, CompressionMode.Decompress);
        using var target = File.Create(path);
        packed.CopyTo(target);
        return path;
    }

    private static IEnumerable<string> ListCommits(string kind) =>
        Directory.GetFiles(Folder, $"*.{kind}.gz").Select(file => Path.GetFileName(file).Split('.')[0]);
}
