using DynamoKv.Web.UI.Classrooms.Model;
using DynamoKv.Web.UI.Course.Lectures;

namespace DynamoKv.Tests.UI.Course.Lectures;

/// <summary>Tests the order in which Next and Back visit the steps, phases and pages of a lecture.</summary>
public sealed class LectureCursorTests
{
    [Theory]
    [InlineData("n-r-w:still-misses", true, "Introduced Asked Closed Demonstrated Revealed")]
    [InlineData("n-r-w:still-misses", false, "Introduced Asked Demonstrated Revealed")]
    [InlineData("the-ring:where", true, "Introduced Asked Closed Revealed")]
    [InlineData("n-r-w:stale", true, "Introduced Revealed")]
    [InlineData("n-r-w:watch", true, "Introduced")]
    public void Next_carries_a_step_through_its_phases(string outline, bool hasClass, string expected)
    {
        var cursor = new LectureCursor(LectureReaderTests.Read(outline)) { HasClass = hasClass };
        List<SlidePhase> phases = [cursor.Phase];
        while (!cursor.IsAtEnd)
        {
            cursor.Next();
            phases.Add(cursor.Phase);
        }

        Assert.Equal(expected, string.Join(' ', phases));
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    public void Back_undoes_each_Next(int pages)
    {
        var cursor = new LectureCursor(LectureReaderTests.Read("n-r-w")) { HasClass = true };
        var visited = new Stack<(int, SlidePhase, int)>();
        cursor.SetPageCount(cursor.Revision, pages);
        while (!cursor.IsAtEnd)
        {
            visited.Push((cursor.Index, cursor.Phase, cursor.Page));
            cursor.Next();
            cursor.SetPageCount(cursor.Revision, pages);
        }

        foreach (var expected in visited)
        {
            cursor.Back();
            cursor.SetPageCount(cursor.Revision, pages);
            Assert.Equal(expected, (cursor.Index, cursor.Phase, cursor.Page));
        }

        Assert.True(cursor.IsAtStart);
    }

    [Fact]
    public void Back_does_not_reveal_the_answer_to_a_skipped_question()
    {
        var cursor = new LectureCursor(LectureReaderTests.Read("n-r-w:write-quorum..overlap"));
        cursor.GoTo(2);

        cursor.Back();

        Assert.Equal(("still-misses", SlidePhase.Introduced), (cursor.Current.Step.Id, cursor.Phase));
    }

    [Fact]
    public void A_late_page_count_does_not_apply_to_the_next_step()
    {
        var cursor = new LectureCursor(LectureReaderTests.Read("n-r-w"));
        var earlier = cursor.Revision;
        cursor.Next();

        cursor.SetPageCount(earlier, 2);

        Assert.False(cursor.HasNextPage);
    }

    [Theory]
    [InlineData(-5, SlidePhase.Closed, 0, SlidePhase.Introduced)]
    [InlineData(99, SlidePhase.Closed, 1, SlidePhase.Asked)]
    public void A_position_outside_the_lecture_selects_the_nearest_one(
        int step, SlidePhase phase, int expectedStep, SlidePhase expectedPhase)
    {
        var cursor = new LectureCursor(LectureReaderTests.Read("n-r-w:write-quorum..still-misses"));

        cursor.GoTo(step, phase);

        Assert.Equal((expectedStep, expectedPhase), (cursor.Index, cursor.Phase));
    }
}
