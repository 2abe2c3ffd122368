using DynamoKv.Engine.Testing;
using DynamoKv.Exercises.Checks;
using Xunit;

namespace DynamoKv.Exercises.Tests;

/// <summary>The tests of exercise 5.</summary>
public sealed class UploaderTests
{
    [Fact]
    public Task Works_in_a_simple_case() => Simulate.RunAsync(async world =>
    {
        var device = Device.Create(world, "ann");

        await new Uploader(device).UploadAsync("note", "hello");

        Assert.Equal("hello", Assert.Single((await device.ReadAsync("note")).Siblings).Value.ToString());
    });

    [Fact]
    public Task Survives_the_hunt() => UploaderCheck.HuntAsync(device => new Uploader(device));
}
