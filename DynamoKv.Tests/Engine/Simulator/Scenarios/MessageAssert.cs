using System.Text.RegularExpressions;

namespace DynamoKv.Tests.Scenarios;

/// <summary>Asserts that a message contains the expected values, regardless of its exact wording.</summary>
internal static class MessageAssert
{
    /// <summary>Fails unless a single line of the text contains all the parts in the given order.</summary>
    public static void ContainsInOrder(string? text, params string[] parts)
    {
        Assert.NotEmpty(parts);
        Assert.Matches(string.Join(".*", parts.Select(Regex.Escape)), text);
    }
}
