using DynamoKv.Engine.Testing;
using DynamoKv.Exercises.Checks;
using Xunit;

namespace DynamoKv.Exercises.Tests;

/// <summary>The tests of exercise 2.</summary>
public sealed class EditableCartTests
{
    [Fact]
    public Task Works_in_a_simple_case() => Simulate.RunAsync(async world =>
    {
        var cart = new EditableCart(Device.Create(world, "ann"), "cart");

        await cart.AddAsync("milk");
        await cart.AddAsync("eggs");
        await cart.RemoveAsync("milk");

        Assert.Equal(["eggs"], await cart.GetItemsAsync());
    });

    [Fact]
    public Task Survives_the_hunt() => EditableCartCheck.HuntAsync((device, key) => new EditableCart(device, key));
}
