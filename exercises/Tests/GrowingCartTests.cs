using DynamoKv.Engine.Testing;
using DynamoKv.Exercises.Checks;
using Xunit;

namespace DynamoKv.Exercises.Tests;

/// <summary>The tests of exercise 1.</summary>
public sealed class GrowingCartTests
{
    [Fact]
    public Task Works_in_a_simple_case() => Simulate.RunAsync(async world =>
    {
        var cart = new GrowingCart(Device.Create(world, "ann"), "cart");

        await cart.AddAsync("milk");
        await cart.AddAsync("eggs");

        Assert.Equal(["eggs", "milk"], (await cart.GetItemsAsync()).Order());
    });

    [Fact]
    public Task Survives_the_hunt() => GrowingCartCheck.HuntAsync((device, key) => new GrowingCart(device, key));
}
