using DynamoKv.Web.RealRuns.Processes;

namespace DynamoKv.Tests.RealRuns.Processes;

/// <summary>Tests that the user's environment does not configure scenario nodes.</summary>
public sealed class ScenarioNodeEnvironmentTests
{
    [Fact]
    public void Inherits_only_what_the_runtime_needs()
    {
        string[] needed = ["PATH", "DOTNET_ROOT", "DOTNET_ROOT_X64", "DOTNET_ROLL_FORWARD"];
        string[] settings =
        [
            "DynamoKv__Quorum__N", "DYNAMOKV_SECRETS", "DOTNET_DynamoKv__Quorum__N", "ASPNETCORE_URLS", "PORT",
            "NODE_ID", "http_proxy", "OTEL_EXPORTER_OTLP_ENDPOINT", "NOTIFY_SOCKET", "DOTNET_ENVIRONMENT", "TMPDIR",
        ];
        var variables = needed.Concat(settings).ToDictionary(name => name, string? (_) => "user");

        ScenarioNodeEnvironment.Apply(variables, "run");

        Assert.Equivalent(needed, variables.Where(one => one.Value == "user").Select(one => one.Key), strict: true);
    }
}
