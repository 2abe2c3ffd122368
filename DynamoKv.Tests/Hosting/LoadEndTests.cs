// When a node gives memory back: once after each load, and never within one.
using DynamoKv.Web.Hosting.Watching;

namespace DynamoKv.Tests.Hosting;

public sealed class LoadEndTests
{
    [Theory]
    [InlineData("1 1 1", "")] // nothing was ever asked
    [InlineData("200 1 1", "1")]
    [InlineData("200 50 50 1 1", "3")] // less is no end
    [InlineData("200 1 50 1 200 200 1", "1 6")]
    public void A_load_ends_once_when_little_is_left_of_it(string allocated, string ends)
    {
        var (load, all) = (new LoadEnd(busy: 100, quiet: 10, fewInputs: 5), 0L);

        var seen = allocated.Split(' ').Select(bytes => load.HasCome(all += long.Parse(bytes, CultureInfo.InvariantCulture), inputs: 0)).ToArray();

        Assert.Equal(ends, string.Join(' ', seen.Select((hasEnded, look) => (hasEnded, look)).Where(one => one.hasEnded).Select(one => one.look)));
    }

    [Fact]
    public void A_load_that_allocates_little_goes_on_as_long_as_its_inputs_come()
    {
        var load = new LoadEnd(busy: 100, quiet: 10, fewInputs: 5);

        Assert.Equal([false, false, true], [load.HasCome(200, inputs: 50), load.HasCome(201, inputs: 55), load.HasCome(202, inputs: 59)]);
    }
}
