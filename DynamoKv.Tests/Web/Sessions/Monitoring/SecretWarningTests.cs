using DynamoKv.Web.Sessions.Monitoring;
using static DynamoKv.Tests.Sessions.Monitoring.NodeSnapshotFactory;

namespace DynamoKv.Tests.Sessions.Monitoring;

/// <summary>Tests how the members' access tokens are compared.</summary>
public sealed class SecretWarningTests
{
    private static readonly AcceptedToken Ops = new("ops", "read admin", "1");

    [Fact]
    public void Another_name_or_a_member_without_a_status_is_not_a_difference() =>
        Assert.Empty(Describe(Accept(Ops), Accept(Ops with { Name = "token 7" }), null));

    [Fact]
    public void Different_scopes_are_listed() => AssertWarns(
        "'ops': accepted by n0 (read admin); accepted by n1 (read).",
        Accept(Ops), Accept(Ops with { Scopes = "read" }));

    [Fact]
    public void A_replaced_token_differs_despite_its_name() => AssertWarns(
        "refused by n1, where another token has that name", Accept(Ops), Accept(Ops with { Fingerprint = "2" }));

    [Fact]
    public void A_member_without_authentication_is_named() =>
        AssertWarns("required on n0, but not on n1", Accept(Ops), new SecretsStatus(false, [], []));

    private static SecretsStatus Accept(params AcceptedToken[] tokens) => new(true, tokens, []);

    private static IEnumerable<string> Describe(params SecretsStatus?[] members) => SecretWarnings.Describe(
        [.. members.Select((secrets, index) => CreateSnapshot() with { Self = new($"n{index}"), Secrets = secrets })]);

    private static void AssertWarns(string text, params SecretsStatus?[] members) =>
        Assert.Contains(text, Assert.Single(Describe(members)), StringComparison.Ordinal);
}
