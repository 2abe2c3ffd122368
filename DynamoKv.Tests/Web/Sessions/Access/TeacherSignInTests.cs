using DynamoKv.Tests.Storage;
using DynamoKv.Web.Sessions.Access;

namespace DynamoKv.Tests.Sessions.Access;

/// <summary>Tests which of a teacher's sign-ins outlast a restart of the server.</summary>
public sealed class TeacherSignInTests : IDisposable
{
    private const string Password = "correct-horse-battery";

    private readonly TemporaryFolder _folder = new();
    private readonly ManualTimeProvider _time = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void A_restart_neither_ends_nor_extends_a_sign_in()
    {
        var ticket = Start().TrySignIn(Password)!;

        _time.Advance(TeacherSignIns.Lifetime - TimeSpan.FromSeconds(1));
        Assert.True(Start().IsValid(ticket));

        _time.Advance(TimeSpan.FromSeconds(1));
        Assert.False(Start().IsValid(ticket));
    }

    [Fact]
    public void A_browser_that_signed_out_stays_signed_out()
    {
        var server = Start();
        var (projector, laptop) = (server.TrySignIn(Password)!, server.TrySignIn(Password)!);

        server.SignOut(projector);

        Assert.Equal((false, true), (Start().IsValid(projector), Start().IsValid(laptop)));
    }

    [Theory]
    [InlineData("another-long-password")]
    [InlineData(null)]
    public void Changing_the_password_ends_every_sign_in(string? password) =>
        Assert.False(Start().TrySignIn(Password) is not { } ticket || Start(password).IsValid(ticket));

    [Fact]
    public void Nothing_in_the_file_works_as_a_ticket()
    {
        var ticket = Start().TrySignIn(Password)!;

        var text = File.ReadAllText(Assert.Single(Directory.GetFiles(_folder.Path)));

        Assert.DoesNotContain(ticket, text, StringComparison.Ordinal);
        Assert.DoesNotContain(text.Split(' '), Start().IsValid);
    }

    [Fact]
    public void The_teacher_can_sign_in_if_the_file_cannot_be_written()
    {
        Directory.CreateDirectory(Path.Combine(_folder.Path, "teacher-sign-ins.txt"));
        var server = Start();

        Assert.True(server.IsValid(server.TrySignIn(Password)!));
    }

    private TeacherSignIns Start(string? password = Password) =>
        new(new TeacherPassword(password), _time, _folder.Path);
}
