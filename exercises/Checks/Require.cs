namespace DynamoKv.Exercises.Checks;

/// <summary>Assertions that need no test framework.</summary>
internal static class Require
{
    public static void That(bool condition, string problem)
    {
        if (!condition)
        {
            throw new RequirementException(problem);
        }
    }

    public static void Equal(string expected, string actual, string subject) =>
        That(expected == actual, $"{subject} should be {expected}, but is {actual}.");
}
