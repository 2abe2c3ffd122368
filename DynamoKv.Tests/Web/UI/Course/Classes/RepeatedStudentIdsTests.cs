using DynamoKv.Web.UI.Classrooms.Model;
using DynamoKv.Web.UI.Course.Teach;

namespace DynamoKv.Tests.UI.Course.Classes;

/// <summary>Tests what happens when two browsers enter the same student ID.</summary>
public sealed class RepeatedStudentIdsTests
{
    private static readonly ClassState WithAnn = new ClassState(ClassroomCode.FromNumber(1), new ClassLimits())
        .Join("ann", "Ann", "s17").State
        .Join("bob", "Bob").State
        .Join("cem", "Cem").State;

    [Theory]
    [InlineData("s17")]
    [InlineData(" S17 ")]
    [InlineData("Ｓ１７")]
    public void Another_students_ID_is_flagged_and_takes_over_nothing(string typed)
    {
        var state = WithAnn.Join("dan", "Ann", typed).State;

        var ids = new RepeatedStudentIds(state.Members);
        Assert.Same(WithAnn.FindMember("ann"), state.FindMember("ann"));
        Assert.Equal("Ann 2", state.FindMember("dan")!.Nickname);
        Assert.Equal(TextTemplate.Format(TeachText.RepeatedIds, 2), ids.Warning);
        Assert.Equal(TextTemplate.Format(ClassroomText.StudentIdRepeated, "s17"), ids.Describe("s17"));
    }

    [Fact]
    public void Distinct_and_empty_IDs_are_not_flagged()
    {
        var ids = new RepeatedStudentIds(WithAnn.Join("dan", "Dan", "s18").State.Members);

        Assert.Null(ids.Warning);
        Assert.Equal("s17", ids.Describe("s17"));
    }
}
