using DynamoKv.Engine.Testing;
using DynamoKv.Exercises.Checks;
using Xunit;

namespace DynamoKv.Exercises.Tests;

/// <summary>The tests of exercise 6.</summary>
public sealed class LockChallengeTests
{
    [Fact]
    public Task Works_in_a_simple_case() => Simulate.RunAsync(world =>
        LockChallenge.RunAsync(world, new LockReferee(world, isIdeal: true).GetHandle));

    [Fact]
    public async Task Survives_the_hunt()
    {
        var story = await LockChallengeCheck.HuntAsync(LockChallenge.RunAsync);
        TestContext.Current.TestOutputHelper?.WriteLine(story);
    }
}
