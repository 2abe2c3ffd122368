// Tests the codes that students enter to join a class.
using DynamoKv.Web.UI.Classrooms.Model;

namespace DynamoKv.Tests.UI.Classrooms.Model;

public sealed class ClassroomCodeTests
{
    [Fact]
    public void A_class_code_has_six_unambiguous_letters() => Assert.All(
        Enumerable.Range(0, 2_000).Select(number => ClassroomCode.FromNumber((ulong)number * 7_919_123)), code =>
        {
            Assert.Equal(ClassroomCode.Length, code.Text.Length);
            Assert.DoesNotContain(code.Text, letter => "0123456789IOLU".Replace("L", "", StringComparison.Ordinal).Contains(letter, StringComparison.Ordinal));
            Assert.Equal(code, ClassroomCode.Parse(code.Text));
        });

    [Fact]
    public void Class_codes_are_unique_for_numbers_below_64_million()
    {
        Assert.Equal(64_000_000UL, ClassroomCode.PossibleCodeCount);
        var codes = Enumerable.Range(0, 100_000).Select(number => ClassroomCode.FromNumber((ulong)number * 639)).ToHashSet();
        Assert.Equal(100_000, codes.Count);
    }

    [Theory]
    [InlineData("bcdfgh", "BCDFGH")]
    [InlineData(" BCD-FGH ", "BCDFGH")]
    [InlineData("bcd fgh", "BCDFGH")]
    [InlineData("BCDFG", null)]
    [InlineData("BCDFGHJ", null)]
    [InlineData("ACDFGH", null)]
    [InlineData("", null)]
    [InlineData(null, null)]
    [InlineData("ŽCDFGH", null)]
    public void Parsing_ignores_case_spaces_and_hyphens(string? typed, string? code) =>
        Assert.Equal(code, ClassroomCode.Parse(typed)?.Text);
}
