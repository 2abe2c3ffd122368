// Helpers that create classroom states and assert on changes to them.
using DynamoKv.Web.UI.Classrooms.Model;

namespace DynamoKv.Tests.UI.Classrooms.Model;

internal static class ClassStateHelpers
{
    public static readonly ClassroomCode SampleCode = ClassroomCode.FromNumber(4711);

    public static readonly PredictionDefinition SamplePrediction = new("Which node will answer?", ["A", "B", "C"], CorrectOption: 1);

    /// <summary>Creates a class with the given members. Each member's ID is the name with a fixed prefix.</summary>
    public static ClassState CreateClass(params string[] names) =>
        names.Aggregate(new ClassState(SampleCode, new ClassLimits()), (classroom, name) => AssertAccepted(classroom.Join(GetMemberId(name), name)));

    public static string GetMemberId(string name) => "id-of-" + name;

    /// <summary>Asserts that the change was accepted and returns the new class state.</summary>
    public static ClassState AssertAccepted(ClassTransition change)
    {
        Assert.Equal(ClassroomError.None, change.Error);
        return change.State;
    }

    /// <summary>Asserts that the change was rejected and left the class unchanged.</summary>
    public static void AssertRejected(ClassroomError expectedError, ClassState before, ClassTransition change)
    {
        Assert.Equal(expectedError, change.Error);
        Assert.Same(before, change.State);
    }
}
