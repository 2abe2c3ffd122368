// An assertion for tests that collect a list of problems.
namespace DynamoKv.Tests;

internal static class ProblemAssert
{
    /// <summary>Fails the test if there are any problems, and prints one problem per line.</summary>
    public static void None(IEnumerable<string> problems)
    {
        var found = problems.ToArray();
        Assert.True(found.Length == 0, $"{found.Length} problems:\n{string.Join('\n', found)}");
    }
}
