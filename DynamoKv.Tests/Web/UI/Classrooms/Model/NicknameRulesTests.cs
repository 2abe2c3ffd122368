// Tests the validation and deduplication of class members' nicknames.
using CsCheck;
using DynamoKv.Web.UI.Classrooms.Model;

namespace DynamoKv.Tests.UI.Classrooms.Model;

public sealed class NicknameRulesTests
{
    [Theory]
    [InlineData("Ann", "Ann")]
    [InlineData("  Ann   B. ", "Ann B.")]
    [InlineData("Jörg-7", "Jörg-7")]
    [InlineData("李雷", "李雷")]
    [InlineData("O'Brien", "O'Brien")]
    [InlineData("D’Arcy", "D’Arcy")]
    [InlineData("علی\u200Cرضا", "علی\u200Cرضا")]
    [InlineData("7 of 9", "7 of 9")]
    public void Accepts_and_normalizes_an_ordinary_nickname(string typed, string name) =>
        Assert.Equal((name, ClassroomError.None), NicknameRules.Parse(typed));

    [Fact]
    public void A_joiner_does_not_make_a_nickname_unique() =>
        Assert.Equal("A\u200Dnn 2", NicknameRules.MakeUnique("A\u200Dnn", ["Ann"]));

    [Theory]
    [InlineData("", ClassroomError.MissingNickname)]
    [InlineData(" \t ", ClassroomError.MissingNickname)]
    [InlineData(null, ClassroomError.MissingNickname)]
    [InlineData("ann@example.org", ClassroomError.InvalidNickname)]
    [InlineData("=1+1", ClassroomError.InvalidNickname)]
    [InlineData("'Ann", ClassroomError.InvalidNickname)]
    [InlineData("\u200DAnn", ClassroomError.InvalidNickname)]
    [InlineData("-Ann", ClassroomError.InvalidNickname)]
    [InlineData("<b>", ClassroomError.InvalidNickname)]
    [InlineData("An\u0007n", ClassroomError.InvalidNickname)]
    [InlineData("An\uD800n", ClassroomError.InvalidNickname)]
    public void Rejects_an_invalid_nickname_with_the_matching_reason(string? typed, ClassroomError expectedError) =>
        Assert.Equal(expectedError, NicknameRules.Parse(typed).Refusal);

    [Fact]
    [Limit("Nickname")]
    public void A_nickname_has_at_most_24_characters()
    {
        Assert.Equal(ClassroomError.None, NicknameRules.Parse(new string('a', 24)).Refusal);
        Assert.Equal(ClassroomError.NicknameTooLong, NicknameRules.Parse(new string('a', 25)).Refusal);
        Assert.Equal(ClassroomError.NicknameTooLong, NicknameRules.Parse(new string('a', 100_000)).Refusal);
    }

    [Fact]
    public void A_duplicate_nickname_gets_a_numeric_suffix()
    {
        Assert.Equal("Ann", NicknameRules.MakeUnique("Ann", []));
        Assert.Equal("ann 2", NicknameRules.MakeUnique("ann", ["Ann"]));
        Assert.Equal("Ann 3", NicknameRules.MakeUnique("Ann", ["Ann", "ANN 2"]));
        Assert.Equal(new string('a', 24) + " 2", NicknameRules.MakeUnique(new string('a', 24), [new string('a', 24)]));
    }

    [Fact]
    public void Every_accepted_nickname_has_a_valid_length() => Gen.String.ForAll(typed =>
    {
        var (name, expectedError) = NicknameRules.Parse(typed);
        Assert.Equal(expectedError == ClassroomError.None, name.Length is > 0 and <= ClassLimits.MaxNicknameLength);
        if (expectedError == ClassroomError.None)
        {
            Assert.Equal((name, expectedError), NicknameRules.Parse(name));
        }
    });
}
