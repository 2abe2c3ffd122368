using DynamoKv.Engine.Testing;
using DynamoKv.Engine.Testing.Hosted;
using DynamoKv.Engine.Testing.Search;

namespace DynamoKv.Tests.Testing.Hosted;

/// <summary>Tests the order in which the users of a program reach a test cluster.</summary>
public sealed class UserTurnsTests
{
    private static readonly TimeSpan Millisecond = TimeSpan.FromMilliseconds(1);
    private static readonly WorldCase Plain = new(TestClusterScenario.Parse(null), []);
    private static readonly WorldCase TwoUsers = Plain with { Users = ["a", "b"] };
    private static readonly WorldRunResult Empty = WorldRunner.Execute(Plain, _ => Task.CompletedTask);

    private readonly ManualTimeProvider _time = new();

    [Fact]
    public void Requests_never_wait_until_two_users_have_names()
    {
        var turns = new UserTurns(Plain with { Users = ["a"] }, _time);

        Assert.All(["client", "client", "a", "a", "client"], user => Assert.True(Request(turns, user).IsCompleted));
        Assert.Empty(turns.AddTo(Empty).Order);
    }

    [Fact]
    public async Task The_seed_decides_the_order_whichever_user_is_faster()
    {
        var orders = new HashSet<string>();
        foreach (var worldCase in Enumerable.Range(1, 80).Select(WithSeed))
        {
            var order = await RunAsync(worldCase, new("a", 0, 2, Pause: 1), new("b", 5, 2, Pause: 15));

            Assert.Equal(order, await RunAsync(worldCase, new("a", 90, 2, Pause: 12), new("b", 0, 2, Pause: 1)));
            orders.Add(order.Order);
        }

        Assert.Equal(["aabb", "abab", "abba", "baab", "baba", "bbaa"], orders.Order(StringComparer.Ordinal));
    }

    [Fact]
    public async Task A_search_first_keeps_the_users_apart_and_later_expects_them()
    {
        var search = new WorldSearch(Plain.File);

        var (order, _) = await RunAsync(search.GetCase(1), new("a", 0, 3, Pause: 10), new("b", 1, 3));
        search.Learn(search.Plain, Empty with { Users = ["a", "b"], Order = WithOrder(order).Order });

        Assert.Equal(("aaabbb", "aaabbb"), (order, string.Concat(search.Plain.Order)));
        Assert.All(Enumerable.Range(2, 60).Select(search.GetCase), later => Assert.Equal(
            ("ab", "", false), (string.Concat(later.Users), string.Concat(later.Order), later.AvoidsRaces)));
    }

    [Theory]
    [InlineData(false, 60, "abab")]
    [InlineData(true, 60, "aabb")]
    [InlineData(true, 900, "aabb")]
    public async Task A_run_that_waits_for_slow_users_keeps_them_apart(bool waits, int pause, string expected)
    {
        var worldCase = Plain with { AvoidsRaces = true, WaitsForSlowUsers = waits };

        var (order, _) = await RunAsync(worldCase, new("a", 0, 2, pause), new("b", 1, 2, pause));

        Assert.Equal(expected, order);
    }

    [Fact]
    public async Task Users_that_wait_for_each_other_get_the_long_wait_only_once()
    {
        var turns = new UserTurns(Plain with { AvoidsRaces = true, WaitsForSlowUsers = true }, _time);
        var (slow, usual) = (UserOrder.MaxWait, UserOrder.QuietTime);
        (await Request(turns, "a")).Dispose();

        foreach (var (user, wait) in new[] { ("b", slow), ("a", slow), ("b", usual), ("a", usual) })
        {
            var (request, before) = (Request(turns, user), GetOrder(turns));
            _time.Advance(wait - Millisecond);
            Assert.Equal(before, GetOrder(turns));
            _time.Advance(Millisecond);
            Assert.Equal(before + user, GetOrder(turns));
            (await request).Dispose();
        }
    }

    [Theory]
    [InlineData("", false)]
    [InlineData("ann ann bob bob", false)]
    [InlineData("client ann client ann bob client", false)]
    [InlineData("ann bob ann", true)]
    [InlineData("ann bob cy client bob", true)]
    public void Only_named_users_interleave(string order, bool expected) => Assert.Equal(
        expected,
        (Plain with { Order = [.. order.Split(' ', StringSplitOptions.RemoveEmptyEntries)] }).HasInterleavedUsers);

    [Fact]
    public async Task A_user_that_never_starts_delays_a_test_only_once()
    {
        foreach (var worldCase in Enumerable.Range(1, 10).Select(WithSeed))
        {
            var start = _time.GetTimestamp();

            await RunAsync(worldCase with { Users = ["a", "b", "c"] }, new User("a", 0, 20));

            Assert.InRange(_time.GetElapsedTime(start), TimeSpan.Zero, UserOrder.StartTime + (Millisecond * 25));
        }
    }

    [Fact]
    public async Task The_setup_and_the_checks_do_not_wait_for_other_users()
    {
        var turns = new UserTurns(TwoUsers with { HasSetup = true }, _time);

        await PassAtOnceAsync();
        turns.StartFaults();
        turns.EndFaults();
        await PassAtOnceAsync();

        Assert.Equal("ababcababc", GetOrder(turns));
        Assert.Empty(turns.AddTo(Empty).Users);

        async Task PassAtOnceAsync()
        {
            foreach (var request in "ababc".Select(user => Request(turns, $"{user}")))
            {
                Assert.True(request.IsCompleted);
                (await request).Dispose();
            }
        }
    }

    [Fact]
    public async Task A_replay_waits_for_a_slow_user() => Assert.Equal(
        ("abba", null), await RunAsync(WithOrder("abba"), new("a", 0, 2), new("b", 900, 2, Pause: 900)));

    [Theory]
    [InlineData("abba", "abaa", "after 2 of 4 requests: the next request belongs to 'b', but only 'a' sent one")]
    [InlineData("aba", "abaa", "after 3 of 3 requests: the order ends there")]
    [InlineData("aaabb", "aaab", "after 4 of 5 requests: the next request belongs to 'b', but the test ended")]
    public async Task A_replay_says_where_the_program_diverges(string recorded, string expected, string reason)
    {
        var (order, divergence) = await RunAsync(WithOrder(recorded), new("a", 0, 3), new("b", 0, 1));

        Assert.Equal(expected, order);
        Assert.Contains(reason, divergence, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_tentative_order_skips_a_quiet_user()
    {
        var run = await RunAsync(WithOrder("abbba") with { IsOrderTentative = true }, new("a", 0, 2), new("b", 50, 1));

        Assert.Equal(("aba", null), run);
        Assert.InRange(_time.GetElapsedTime(0), TimeSpan.Zero, UserOrder.StartTime);
    }

    [Fact]
    public async Task A_tentative_order_lets_a_user_handle_its_response_before_the_next_user()
    {
        var turns = new UserTurns(WithOrder("ab") with { IsOrderTentative = true }, _time);
        (await Request(turns, "a")).Dispose();
        _ = Request(turns, "b");

        _time.Advance(UserOrder.QuietTime - Millisecond);
        Assert.Equal("a", GetOrder(turns));
        _time.Advance(Millisecond);
        Assert.Equal("ab", GetOrder(turns));
    }

    [Fact]
    public async Task Another_user_overtakes_a_delayed_response_whatever_the_seed()
    {
        foreach (var worldCase in Enumerable.Range(1, 10).Select(WithSeed))
        {
            var turns = new UserTurns(worldCase, _time);
            var first = Request(turns, "a");
            _time.Advance(UserOrder.StartTime);
            (await first).Extend();
            _ = Request(turns, "b");

            _ = turns.DelayResponseAsync(await first, TestContext.Current.CancellationToken);

            Assert.Equal("ab", GetOrder(turns));
        }
    }

    [Fact]
    public async Task A_turn_keeps_other_requests_out_until_it_is_idle_for_too_long()
    {
        var turns = new UserTurns(WithOrder("aab"), _time);
        var first = await Request(turns, "a");
        _ = (Request(turns, "b"), Request(turns, "a"));

        _time.Advance(UserTurns.MaxIdleTurn - Millisecond);
        first.Extend();
        _time.Advance(UserTurns.MaxIdleTurn - Millisecond);
        Assert.Equal("a", GetOrder(turns));

        _time.Advance(Millisecond);
        Assert.Equal("aa", GetOrder(turns));
    }

    [Fact]
    public async Task A_client_that_disconnects_loses_its_place()
    {
        var turns = new UserTurns(WithOrder("abb"), _time);
        using var disconnect = new CancellationTokenSource();
        var held = turns.TakeAsync("b", "GET k", disconnect.Token);

        await disconnect.CancelAsync();

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => held);
        (await Request(turns, "a")).Dispose();
        Assert.Equal(("a", 0), (GetOrder(turns), _time.ActiveTimerCount));
    }

    [Fact]
    public async Task A_user_is_parallel_only_if_it_cannot_have_had_its_response()
    {
        var turns = new UserTurns(WithOrder("aabb"), _time);

        (await Request(turns, "a")).Extend();
        _ = (Request(turns, "a"), Request(turns, "b"), Request(turns, "b"));

        Assert.Equal("b", Assert.Single(turns.AddTo(Empty).ParallelUsers));
    }

    private static WorldCase WithSeed(int seed) => TwoUsers with { File = Plain.File with { Seed = (ulong)seed } };

    private static WorldCase WithOrder(string order) => TwoUsers with { Order = [.. order.Select(user => $"{user}")] };

    private static string GetOrder(UserTurns turns) => string.Concat(turns.AddTo(Empty).Order);

    private static Task<UserTurns.Turn> Request(UserTurns turns, string user) =>
        turns.TakeAsync(user, "GET k", TestContext.Current.CancellationToken);

    private async Task<(string Order, string? Divergence)> RunAsync(WorldCase worldCase, params User[] users)
    {
        var turns = new UserTurns(worldCase, _time);
        var held = new Dictionary<string, Task<UserTurns.Turn>>();
        for (var (now, served) = (0, 0); served < users.Sum(user => user.Requests); now++)
        {
            Assert.InRange(now, 0, 10_000);
            foreach (var user in users.Where(user => user.Next == now && user.Sent++ < user.Requests))
            {
                held.Add(user.Name, Request(turns, user.Name));
            }

            while (turns.AddTo(Empty).Order.ElementAtOrDefault(served) is { } name)
            {
                (await held[name]).Dispose();
                held.Remove(name);
                served++;
                var user = users.Single(one => one.Name == name);
                user.Next = now + user.Pause;
            }

            _time.Advance(Millisecond);
        }

        return (GetOrder(turns), turns.AddTo(Empty).Divergence);
    }

    /// <summary>A user that sends one request at a time. Times are in milliseconds.</summary>
    private sealed record User(string Name, int Start, int Requests, int Pause = 1)
    {
        public int Next { get; set; } = Start;

        public int Sent { get; set; }
    }
}
