// Tests that the scopes of a user's access token restrict actions on runs.
using DynamoKv.Web.Sessions.Access;
using DynamoKv.Web.UI.Classrooms.Model;

namespace DynamoKv.Tests.Sessions.Access;

public sealed class AuthorizedRunRegistryTests : IDisposable
{
    private readonly SessionTestHarness _harness = new();
    private readonly FakeVisitor _visitor = new();

    public static TheoryData<string, AccessScope> RequiredScopeByAction => new()
    {
        { "get", AccessScope.Read },
        { "put", AccessScope.Write },
        { "command", AccessScope.Admin },
        { "start a node", AccessScope.Admin },
        { "speed", AccessScope.Admin },
        { "pause", AccessScope.Admin },
        { "step", AccessScope.Admin },
        { "fork", AccessScope.Admin },
        { "create", AccessScope.Read },
        { "delete", AccessScope.Admin },
        { "close", AccessScope.Admin },
        { "crash", AccessScope.Chaos },
    };

    public void Dispose() => _harness.Dispose();

    [Theory]
    [MemberData(nameof(RequiredScopeByAction))]
    public async Task Each_run_action_requires_exactly_its_own_scope(string action, AccessScope requiredScope)
    {
        _visitor.Scopes = AccessScopes.All & ~requiredScope;
        var refused = await Assert.ThrowsAsync<ScopeMissingException>(() => PerformActionAsync(action));
        Assert.Contains($"scope: {requiredScope.ToScopeString()}.", refused.Message, StringComparison.Ordinal);

        _visitor.Scopes = requiredScope;
        Assert.IsNotType<ScopeMissingException>(await Record.ExceptionAsync(() => PerformActionAsync(action)));
    }

    [Fact]
    public void Run_without_a_known_creator_enforces_the_scopes_of_the_token()
    {
        _visitor.Scopes = AccessScope.Read | AccessScope.Admin;
        var runs = new AuthorizedRunRegistry(_harness.Runs, _visitor);
        var own = runs.Create(null).Fork(0);

        Assert.Same(own, runs.Find(own.Name));
        Assert.Throws<ScopeMissingException>(() => own.Controls!.Apply(new CrashAction(SessionTestHarness.NodeA, CrashLoss.Memory)));
        Assert.Contains("scope: chaos.", own.Restrictions.FaultsDisabledReason, StringComparison.Ordinal);
        Assert.Null(own.Restrictions.RunsDisabledReason);
    }

    [Fact]
    public void Classroom_reserves_a_run_created_by_a_signed_in_user()
    {
        _visitor.Scopes = AccessScope.Read | AccessScope.Admin;
        var runs = new AuthorizedRunRegistry(_harness.Runs, _visitor);
        using var classrooms = new ClassroomRegistry(new ClassLimits(), _harness.Runs, _harness.Time);
        var classroomRuns = classrooms.Start()!.Runs;

        var taught = classroomRuns.StartTeacherRun(() => runs.Create(null));

        Assert.NotNull(classroomRuns.FindTeacherRun(taught.Name));
        Assert.IsType<ReservedRun>(_harness.Runs.Find(taught.Name));
    }

    [Fact]
    public void Run_is_not_wrapped_when_authentication_is_disabled() =>
        Assert.Same(_harness.Main, new AuthorizedRunRegistry(_harness.Runs, _visitor).Main);

    private async Task PerformActionAsync(string action)
    {
        var runs = new AuthorizedRunRegistry(_harness.Runs, _visitor);
        var (main, controls) = (runs.Main, runs.Main.Controls!);
        switch (action)
        {
            case "get":
                await _harness.Time.AdvanceUntilCompletedAsync(main.SubmitAsync(null, SessionTestHarness.CreateGet("k"), CancellationToken.None));
                break;
            case "put":
                await _harness.Time.AdvanceUntilCompletedAsync(main.SubmitAsync(null, SessionTestHarness.CreatePut("k", "v"), _ => { }, CancellationToken.None));
                break;
            case "command":
                await _harness.Time.AdvanceUntilCompletedAsync(main.SendCommandAsync(SessionTestHarness.NodeA, new NodeCommand.PauseAntiEntropy(default), CancellationToken.None));
                break;
            case "start a node":
                controls.Apply(new StartNodeAction(new("F")));
                break;
            case "speed":
                controls.SetSpeed(2);
                break;
            case "pause":
                controls.Pause();
                break;
            case "step":
                controls.StepForward();
                break;
            case "fork":
                main.Fork(0);
                break;
            case "create":
                runs.Create(null);
                break;
            case "delete":
                runs.DeleteStored(1);
                break;
            case "close":
                runs.Close("run-9");
                break;
            default:
                controls.Apply(new CrashAction(SessionTestHarness.NodeA, CrashLoss.Memory));
                break;
        }
    }
}
