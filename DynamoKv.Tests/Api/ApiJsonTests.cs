// What the bytes of an answer cost, and that answers do not mix.
using DynamoKv.Web.Api;

namespace DynamoKv.Tests.Api;

public sealed class ApiJsonTests
{
    private static readonly Dictionary<string, string> Long = new() { ["value"] = new string('v', 1_000_000) };

    [Fact]
    public void A_long_answer_makes_no_garbage_but_itself()
    {
        var least = Enumerable.Range(0, 5).Min(_ =>
        {
            var before = GC.GetAllocatedBytesForCurrentThread();
            ApiJson.Bytes(Long);
            return GC.GetAllocatedBytesForCurrentThread() - before;
        });

        Assert.InRange(least, 1_000_000, 1_100_000);
    }

    [Fact]
    public void An_answer_has_nothing_of_the_one_before()
    {
        ApiJson.Bytes(Long);

        Assert.Equal("""{"a":"<é>"}"""u8, ApiJson.Bytes(new Dictionary<string, string> { ["a"] = "<é>" }));
    }
}
