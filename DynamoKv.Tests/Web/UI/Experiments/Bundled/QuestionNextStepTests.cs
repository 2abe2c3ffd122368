using DynamoKv.Engine.Hunting;
using DynamoKv.Engine.Hunting.Search;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Simulation.Planning;
using DynamoKv.Tests.Cli;
using DynamoKv.Tests.Cli.Run;
using DynamoKv.Web.RealRuns.Faults;
using DynamoKv.Web.UI.Experiments.Hunting;
using DynamoKv.Web.UI.Experiments.Page;

namespace DynamoKv.Tests.UI.Experiments.Bundled;

/// <summary>Tests that the unedited file of each question, and of a new experiment, can be taken further.</summary>
public sealed class QuestionNextStepTests
{
    public static TheoryData<string> Names =>
    [
        NewExperiment.Name,
        .. Directory.GetFiles(Repository.GetPath("scenarios/questions"))
            .Select(path => Path.GetFileNameWithoutExtension(path)),
    ];

    [Slow]
    [Theory]
    [MemberData(nameof(Names))]
    public async Task The_hunt_command_checks_a_cell(string name)
    {
        using var workspace = new RunCommandWorkspace();
        await using var output = new StringWriter();
        var (path, cell) = (workspace.WriteScenario("in.yaml", ReadText(name)), ReadCells(name)[^1].Label);

        var code = await CliRunner.RunAsync(
            ["hunt", path, "--cell", cell, "--runs", "1", "--no-remedies", "--out", workspace.GetPath("out")],
            output, TextWriter.Null);

        Assert.InRange(code, 0, 1);
        Assert.Contains("the hunt looked for lost writes", output.ToString(), StringComparison.Ordinal);
        Assert.Contains("'fixed' placement", output.ToString(), StringComparison.Ordinal);
    }

    [Theory]
    [MemberData(nameof(Names))]
    public async Task The_lab_can_hunt_in_every_cell(string name)
    {
        var options = new HuntOptions { Runs = 2, MaxEventsPerRun = PageHuntRunner.MaxEventsPerRun };
        ScenarioFile[] files = [.. ReadCells(name).Select(cell => new LabHuntSetup(cell.File).CreateScenario(null))];

        var search = await FailureSearch.RunAsync(files[0], options, null, TestContext.Current.CancellationToken);

        Assert.All(files, file => Assert.Null(ScenarioHunt.FindProblem(file, options)));
        Assert.All(search.Coverage.Assertions, one => Assert.InRange(one.UnknownRuns, 0, search.Coverage.Runs - 1));
    }

    [Theory]
    [MemberData(nameof(Names))]
    public void A_real_run_refuses_only_simulated_capacity_and_clients_that_follow_a_join(string name) =>
        Assert.All(ReadCells(name).Select(cell => cell.File), file =>
        {
            var impossible = file.Faults.Where(fault => fault.What is PlannedAction.SlowNode)
                .Select(fault => $"faults.{fault.Id}")
                .Concat(file.Workload is { FollowsMembership: true } ? ["workload.follow_membership"] : [])
                .Concat(file.Network.Options.Bandwidth < DefaultedField.UsualBandwidth ? ["network.bandwidth"] : []);

            Assert.Equal(
                file.Cluster.Service is null ? impossible : impossible.Prepend("cluster.service"),
                RealRunSupport.FindProblems(file).Select(problem => problem.Split(':')[0]));
        });

    private static string ReadText(string name) => name == NewExperiment.Name
        ? NewExperiment.Text
        : File.ReadAllText(Repository.GetPath($"scenarios/questions/{name}.yaml"));

    private static ImmutableArray<SweepCell> ReadCells(string name) =>
        SweepCells.Of(ScenarioReader.Require(ReadText(name)));
}
