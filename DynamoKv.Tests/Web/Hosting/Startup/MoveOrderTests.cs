using DynamoKv.Engine.Hosting;
using DynamoKv.Engine.Hosting.Members;
using DynamoKv.Engine.Networking.Handshakes;
using DynamoKv.Engine.Node.Gossiping;
using Grpc.Core;

namespace DynamoKv.Tests.Hosting.Startup;

/// <summary>Tests which copy of a data folder holds a member's place, after each order of starts and handshakes.</summary>
public sealed class MoveOrderTests : IDisposable
{
    private const string Moved = "start old A; meet old p; copy old new; start new B --moved; meet new p; ";

    private static readonly NodeId Member = new("member");

    private readonly Dictionary<string, MemoryStoreFactory> _folders = [];
    private readonly Dictionary<string, StartedFolder> _processes = [];

    public void Dispose() => _folders.Values.ToList().ForEach(folder => folder.Dispose());

    // The folders p and q belong to peers, and all others to the member. "--0.13" starts a node without move counts.
    [Theory]
    [InlineData(Moved + "start old A; refuse old p; start new B; meet new p")]
    [InlineData(Moved + "start old A; refuse p old")]
    [InlineData(Moved + "start old A; refuse old new")]
    [InlineData(Moved + "start p P; start old A; refuse old p")]
    [InlineData(Moved + "start old A; refuse old p; fail old A; fail old A")]
    [InlineData(Moved + "meet q p; start q Q; start old A; refuse old q")]
    [InlineData(Moved + "start old A; meet old q; meet new q; refuse q old; meet new p")]
    [InlineData(Moved + "start old A --moved; meet old p; start old A; meet old p; start new B; refuse new p")]
    [InlineData(Moved + "start old A --moved; meet p old; start p P; start new B; refuse new p")]
    [InlineData(Moved + "start old C --moved; meet old p; start new B; refuse new p")]
    [InlineData(Moved + "start old A; refuse old p; start old A --moved; meet old p; start new B; refuse new p")]
    [InlineData(Moved + "start new C --moved; meet new p; start old A --moved; meet old q; meet old p; start new C; refuse new p")]
    [InlineData(Moved + "start old A --moved; meet old p; start new B --moved; meet new p; start old A; refuse old p")]
    [InlineData(Moved + "copy new snapshot; start new B --moved; meet new p; start snapshot B; meet snapshot p")]
    [InlineData(Moved + "copy old snapshot; start snapshot B --moved; meet snapshot p; start old A; refuse old p")]
    [InlineData(Moved + "start new A --moved; meet new p; start old A; meet old p")]
    [InlineData(Moved + "start empty A; meet empty q; start empty A; meet empty p; start new B; meet new p")]
    [InlineData(Moved + "start empty B; meet empty p; start empty B; meet p empty; start old A; refuse old p")]
    [InlineData(Moved + "start empty C; meet empty p; copy empty next; start next D --moved; meet next p; refuse empty p")]
    [InlineData(Moved + "start new B --0.13; meet new p; start new B; meet new p; start old A; refuse old p")]
    [InlineData(Moved + "start new C --0.13 --moved; meet new p; start new C; meet new p")]
    [InlineData(Moved + "start p P --0.13; meet new p; meet p new; start p P; start old A; refuse old p")]
    [InlineData(Moved + "start old A --0.13; meet old p; start new B; meet new p")]
    [InlineData(Moved + "start new C --moved; meet new p; start new A --moved; meet new p; start new B --moved; meet new p")]
    [InlineData("start old A --0.13; copy old new; start new B --moved; meet new p; start old A; refuse old p")]
    public void The_folder_that_moved_most_often_holds_the_place(string steps)
    {
        foreach (var step in $"start p P; start q Q; {steps}".Split("; "))
        {
            var words = step.Split(' ');
            Assert.True(Run(words[0], words[1], words[2], words[3..]), step);
        }
    }

    [Theory]
    [InlineData("")]
    [InlineData("moves/1")]
    [InlineData("moves/2\nnode-1\t0\t0\t")]
    [InlineData("moves/1\nnode-1\t0\t-1\t")]
    [InlineData("moves/1\nnode-1\t0\t0")]
    public void Malformed_history_is_refused(string text) =>
        Assert.Throws<FormatException>(() => MoveHistory.Decode(Encoding.UTF8.GetBytes(text)));

    [Fact]
    public void Stored_format_is_stable()
    {
        var stored = "moves/1\nnode-1\t0\t0\t\nmember\tff\t12\tb:8081"u8.ToArray();

        var history = MoveHistory.Decode(stored);

        Assert.Equal(new MoveRecord(Member, 255, 12, "b:8081"), Assert.Single(history.Known));
        Assert.Equal(stored, history.Encode());
    }

    private static NodeId GetId(string folder) => folder is "p" or "q" ? new(folder) : Member;

    private static HandshakeCredentials Send(StartedFolder sender) =>
        HandshakeCredentials.Decode(sender.Guard.AddTo(new HandshakeCredentials([], [])).Encode());

    private bool Run(string action, string folder, string argument, string[] options) => action switch
    {
        "start" => TryStart(folder, argument, options),
        "fail" => !TryStart(folder, argument, options),
        "copy" => TryCopy(folder, argument),
        "meet" => (TryConnect(folder, argument) || TryConnect(folder, argument)) && CountServing(folder, argument) == 2,
        "refuse" => !TryConnect(folder, argument) && CountServing(folder, argument) == 1 && !TryConnect(folder, argument),
        _ => false,
    };

    private IReplicaStore Open(string folder)
    {
        if (!_folders.TryGetValue(folder, out var stores))
        {
            _folders[folder] = stores = new MemoryStoreFactory();
        }

        return stores.Open(GetId(folder));
    }

    private bool TryStart(string folder, string host, string[] options)
    {
        var (id, address) = (GetId(folder), $"http://{host}:8081");
        var (guard, start) = (new ClusterGuard(id), new MoveGuard(address, options.Contains("--moved")));
        var fence = options.Contains("--0.13") ? null : new MoveFence(guard.Moves, start);
        var hostOptions = new NodeHostOptions
        {
            Address = address,
            Founders = [new(new RingMember(id), address), new(new RingMember(new("seed")), "http://seed:8081")],
            MoveGuard = start,
            MoveFence = fence,
        };
        using var store = Open(folder);
        try
        {
            MembershipBootstrapper.InitializeStore(store, hostOptions, new Quorum(3, 2, 2));
        }
        catch (StoreRefusedException)
        {
            return false;
        }

        store.Commit();
        guard.Update(DiskRegistry.Empty);
        _processes[folder] = new StartedFolder(guard, fence);
        return true;
    }

    private bool TryCopy(string folder, string target)
    {
        using var source = Open(folder);
        using var copy = Open(target);
        string[] keys = [MoveFence.StorageKey, "host/address", MembershipRole.MembershipStorageKey];
        foreach (var key in keys.Where(key => source.ReadMetadata(key) is not null))
        {
            copy.WriteMetadata(key, source.ReadMetadata(key));
        }

        copy.Commit();
        return true;
    }

    private bool TryConnect(string from, string to)
    {
        var (caller, callee) = (_processes[from], _processes[to]);
        try
        {
            var rejection = callee.Guard.Admit(GetId(from), Send(caller), isInbound: true);
            caller.Guard.Admit(GetId(to), Send(callee), isInbound: false);
            return rejection is null;
        }
        catch (RpcException)
        {
            return false;
        }
    }

    private int CountServing(params string[] folders) => folders.Count(folder =>
    {
        using var store = Open(folder);
        return Record.Exception(() => _processes[folder].Fence?.Enforce(store)) is null;
    });

    private sealed record StartedFolder(ClusterGuard Guard, MoveFence? Fence);
}
