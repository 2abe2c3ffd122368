using Bunit;
using DynamoKv.Web.Sessions.Library;
using DynamoKv.Web.UI.Course.Challenges;
using DynamoKv.Web.UI.Experiments.Hunting;
using DynamoKv.Web.UI.Layout;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.UI.Course.Challenges;

/// <summary>A base class for page tests whose library contains one small challenge of each kind.</summary>
public abstract class ChallengePageTestBase : LessonPageTestBase
{
    private protected const string BreakItFile = """
        dynamokv_challenge: 1
        id: outage
        number: 1
        title: "Write <b>during</b> an outage"
        level: easy
        summary: "Crash a node and write."
        text: "Crash A, and then write."
        hints: ["First hint.", "Second hint."]
        explanation: "Other nodes take over."
        scenario: { dynamokv: 1, name: outage, until: 1h, settle: 0, cluster: { gossip: off, anti_entropy: off } }
        break_it:
          keys: [cart]
          clients: [ann, bob]
          allow: [get, put, crash]
          max_moves: 3
          wait: 1s
          goals:
            - { text: "A write is acknowledged.", check: { see: answered, op: put } }
            - { text: "A is down.", check: { see: node, node: A, is: down } }
          solution: [ { crash: { node: A } }, { put: { key: cart, value: tea, as: ann } } ]
        """;

    private const string FixItFile = """
        dynamokv_challenge: 1
        id: fresh
        number: 2
        title: "Fresh reads"
        level: hard
        summary: "Avoid stale reads."
        text: "Choose W."
        scenario:
          dynamokv: 1
          name: fresh
          until: 3s
          settle: 0
          cluster: { quorum: { r: 1, sloppy: false }, gossip: off, anti_entropy: off, timeout: 200ms }
          network: { latency: 10ms }
          workload: { clients: 3, rate: { closed: true, think: 150ms }, keys: { names: [cart] } }
          hunt: { faults: [partition] }
          assert:
            - { id: fresh, kind: stale_reads }
            - { id: budget, kind: latency, op: get, p: 90, max: 100ms }
        fix_it:
          settings: [ { id: w, title: "W", path: cluster.quorum.w, choices: [1, 2, 3], start: 1 } ]
          guarantees: [ { text: "No read is stale.", assertion: fresh } ]
          budgets: [ { text: "Reads are fast.", assertion: budget } ]
          runs: 10
          solution: { w: 3 }
        """;

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("dynamokv-challenge-pages-");

    private protected IRenderedComponent<Routes> Page { get; set; } = null!;

    private protected BunitJSModuleInterop Storage { get; private set; } = null!;

    private protected IEnumerable<IClusterSession> OpenRuns => Harness.Runs.All.Where(run => run.Name != "main");

    private protected string Headline => Page.Find(".challenge-verdict[role=status] b").TextContent;

    private protected string[] StoredStates =>
    [
        .. Storage.Invocations["keepAs"].Where(call => $"{call.Arguments[0]}".StartsWith(
            SavedChallengeState.GetStorageKey(""), StringComparison.Ordinal)).Select(call => $"{call.Arguments[1]}"),
    ];

    public override async ValueTask InitializeAsync()
    {
        var folder = _folder.CreateSubdirectory("challenges").FullName;
        await File.WriteAllTextAsync(Path.Combine(folder, "outage.yaml"), BreakItFile);
        await File.WriteAllTextAsync(Path.Combine(folder, "fresh.yaml"), FixItFile);
        var library = new ChallengeLibrary(_folder.FullName);
        Assert.Empty(library.All.SelectMany(entry => entry.ParseResult.Problems));
        BunitContext.Services.AddSingleton(library);
        BunitContext.Services.AddSingleton(_ => new HuntGate(slots: 1));
        await base.InitializeAsync();
        Storage = BunitContext.JSInterop.SetupModule("./js/settings.js");
        Storage.Mode = JSRuntimeMode.Loose;
    }

    public override async ValueTask DisposeAsync()
    {
        GC.SuppressFinalize(this);
        await base.DisposeAsync();
        _folder.Delete(recursive: true);
    }

    private protected void Store(string id, string text) =>
        Storage.Setup<string?>("readKept", SavedChallengeState.GetStorageKey(id)).SetResult(text);

    private protected void Click(string name) =>
        Page.Interact(page => page.FindAll("main button").Single(button => button.TextContent.Trim() == name).Click());

    private protected string[] ReadAll(string selector) =>
        [.. Page.FindAll(selector).Select(element => element.TextContent.Trim())];
}
