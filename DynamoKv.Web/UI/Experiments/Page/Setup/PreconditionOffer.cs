using DynamoKv.Engine.Experiments.Conclusions;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Web.UI.Experiments.Page.Faults;

namespace DynamoKv.Web.UI.Experiments.Page.Setup;

/// <summary>An edit that gives a compared setting what it needs to take effect.</summary>
/// <param name="Reason">A sentence such as "Hinted handoff needs sloppy quorums."</param>
/// <param name="Accept">Makes the edit. Returns null, or the reason that it was refused.</param>
internal sealed record PreconditionOffer(string Reason, string Label, Func<string?> Accept)
{
    private const int SpareNodes = 2;

    private static readonly (string, string) Handoff = ("cluster.hints.enabled", "true");

    /// <summary>Returns the offer for the first unmet precondition of a compared field, or null.</summary>
    public static PreconditionOffer? Find(ExperimentDraft draft, string path)
    {
        // Most fields have no precondition, so their sweep need not be expanded.
        if (SettingPrecondition.FindUnmet(path, []) is null)
        {
            return null;
        }

        var cells = SweepCells.Of(draft.File).Select(cell => cell.File).ToList();
        return SettingPrecondition.FindUnmet(path, cells) is { } unmet ? Create(draft, unmet) : null;
    }

    private static PreconditionOffer Create(ExperimentDraft draft, SettingPrecondition unmet)
    {
        var reason = $"{ValueWords.Capitalize(unmet.Text)}.";
        var nodes = TextTemplate.Format("{0}", draft.File.Cluster.Node.Quorum.N + SpareNodes);
        return unmet.Need switch
        {
            SettingNeed.SloppyQuorums => Change(
                SetupText.UseSloppy, Handoff, (ExperimentSettings.Sloppy.Path, "true"), ("workload.request.sloppy", "")),
            SettingNeed.Handoff => Change(SetupText.UseHandoff, Handoff),
            SettingNeed.DiskLatency => Change(SetupText.UseDiskLatency, ("cluster.disk.latency", "5ms")),
            SettingNeed.Timestamps => Change(SetupText.UseTimestamps, ("cluster.versions.mode", "last_write_wins")),
            SettingNeed.SpareNode => Set(TextTemplate.Format(SetupText.UseNodes, nodes), ExperimentSettings.Nodes, nodes),
            SettingNeed.LimitedCapacity => Set(SetupText.UseCapacity, ExperimentSettings.Capacity, "2ms"),
            SettingNeed.MembershipChange => Add(SetupText.UseJoin, FaultTemplates.AddJoin),

            // A crash closes connections, so a pause is the surer cause of timeouts.
            _ when unmet.Path is "cluster.timeout" or "workload.retry" => Add(SetupText.UsePause, FaultTemplates.AddPause),
            _ => Add(SetupText.UseCrash, FaultTemplates.AddCrash),
        };

        PreconditionOffer Change(string label, params (string, string)[] changes) =>
            new(reason, label, () => draft.Apply(draft.File, changes));

        PreconditionOffer Set(string label, ExperimentSetting setting, string value) =>
            new(reason, label, () => draft.Set(setting, value));

        PreconditionOffer Add(string label, Func<ScenarioFile, ScenarioFile> addFault) =>
            new(reason, label, () => draft.Apply(addFault(draft.File)));
    }
}
