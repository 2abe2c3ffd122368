using DynamoKv.Engine.Testing;
using DynamoKv.Exercises.Checks;
using Xunit;

namespace DynamoKv.Exercises.Tests;

/// <summary>The tests of exercise 4.</summary>
public sealed class UserStatusTests
{
    [Fact]
    public Task Works_in_a_simple_case() => Simulate.RunAsync(async world =>
    {
        var status = new UserStatus(Device.Create(world, "phone"), "status");

        await status.SetAsync("busy");

        Assert.Equal("busy", await status.GetAsync());
    });

    [Fact]
    public Task Survives_the_hunt() => UserStatusCheck.HuntAsync((device, key) => new UserStatus(device, key));
}
