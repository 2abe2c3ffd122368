using System.Runtime.CompilerServices;
using DynamoKv.Web.UI.Shared.Caching;

namespace DynamoKv.Tests.UI.Shared.Caching;

/// <summary>Tests the keys, the limits and the lifetimes of shared results.</summary>
public sealed class ResultCacheTests
{
    private readonly object _run = new();

    [Fact]
    public void Results_are_separate_per_run_inputs_and_type()
    {
        var cache = new ResultCache(10, 100);
        cache.Get(_run, ("ring", 1), () => "first", _ => 1);

        Assert.Equal("first", cache.Get(_run, ("ring", 1), () => "again", _ => 1));
        Assert.Equal("inputs", cache.Get(_run, ("ring", 2), () => "inputs", _ => 1));
        Assert.Equal("run", cache.Get(new object(), ("ring", 1), () => "run", _ => 1));
        Assert.Equal(7, cache.Get(_run, ("ring", 1), () => 7, _ => 1));
    }

    [Theory]
    [InlineData(2, 1_000)]
    [InlineData(1_000, 25)]
    public void Either_limit_evicts_the_least_recently_used_result(int maxItems, long maxBytes)
    {
        var cache = new ResultCache(maxItems, maxBytes);
        var computed = "";

        foreach (var name in "abacab")
        {
            cache.Get(_run, name, () => computed += name, _ => 10);
        }

        Assert.Equal(("abcb", 2, 20), (computed, cache.Statistics.Items, cache.Statistics.Bytes));
    }

    [Fact]
    public void An_oversized_result_is_returned_without_evicting_others()
    {
        var cache = new ResultCache(10, 100);
        cache.Get(_run, "small", () => 1, _ => 10);

        Assert.Equal(2, cache.Get(_run, "large", () => 2, _ => 101));
        Assert.Equal((1, 10), (cache.Statistics.Items, cache.Statistics.Bytes));
    }

    [Fact]
    public void A_failed_computation_is_tried_again()
    {
        var cache = new ResultCache(10, 100);

        Assert.Throws<InvalidOperationException>(
            () => cache.Get<int>(_run, "key", () => throw new InvalidOperationException(), _ => 1));
        Assert.Equal(2, cache.Get(_run, "key", () => 2, _ => 1));
    }

    [Fact]
    public void Concurrent_misses_compute_once_and_do_not_block_other_results()
    {
        var cache = new ResultCache(10, 100);
        var (late, other) = ("", "");
        var sameKey = new Thread(() => late = cache.Get(_run, "key", () => "second", _ => 1));
        var otherKey = new Thread(() => other = cache.Get(_run, "other", () => "other", _ => 1));
        string ComputeWhileOthersAsk()
        {
            sameKey.Start();
            SpinWait.SpinUntil(() => sameKey.ThreadState is ThreadState.WaitSleepJoin or ThreadState.Stopped);
            otherKey.Start();
            Assert.True(otherKey.Join(Eventually.Timeout));
            return "first";
        }

        cache.Get(_run, "key", ComputeWhileOthersAsk, _ => 1);
        sameKey.Join();

        Assert.Equal(("first", "other"), (late, other));
    }

    [Fact]
    public void A_result_that_refers_to_its_run_does_not_keep_the_run_alive()
    {
        var cache = new ResultCache(10, 100);
        var run = CacheResultOfAbandonedRun(cache);

        GC.Collect();

        Assert.False(run.IsAlive);
        GC.KeepAlive(cache);
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private static WeakReference CacheResultOfAbandonedRun(ResultCache cache)
    {
        var run = new object();
        cache.Get(run, (run, 1), () => new[] { run }, _ => 1);
        return new WeakReference(run);
    }
}
