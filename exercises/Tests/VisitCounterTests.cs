using DynamoKv.Engine.Testing;
using DynamoKv.Exercises.Checks;
using Xunit;

namespace DynamoKv.Exercises.Tests;

/// <summary>The tests of exercise 3.</summary>
public sealed class VisitCounterTests
{
    [Fact]
    public Task Works_in_a_simple_case() => Simulate.RunAsync(async world =>
    {
        var counter = new VisitCounter(Device.Create(world, "ann"), "counter");

        await counter.IncrementAsync();
        await counter.IncrementAsync();

        Assert.Equal(2, await counter.GetValueAsync());
    });

    [Fact]
    public Task Survives_the_hunt() => VisitCounterCheck.HuntAsync((device, key) => new VisitCounter(device, key));
}
