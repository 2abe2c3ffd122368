using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Text;
using DynamoKv.Engine.Simulation;
using DynamoKv.Engine.Simulation.Planning;
using DynamoKv.Web.UI.Experiments.Editing;
using DynamoKv.Web.UI.Experiments.Page.Faults;
using static DynamoKv.Engine.Scenarios.SweepPath;

namespace DynamoKv.Web.UI.Experiments.Page.Setup;

/// <summary>
/// Applies the form's edits to an experiment's text. An edit that would make the scenario invalid changes nothing, and
/// returns the reason. Fields that the form does not show are kept.
/// </summary>
/// <param name="source">A draft that has been valid at least once.</param>
/// <param name="onChanged">Called after each successful edit.</param>
public sealed class ExperimentDraft(ScenarioDraft source, Action onChanged)
{
    /// <summary>The number of values that are drawn as lines over time.</summary>
    public const int MaxLines = 6;

    private const int InitialValues = 3;

    private (ScenarioFile File, ScenarioTree Tree)? _parsed;
    private bool _isDryRun;

    public ScenarioDraft Source => source;

    /// <summary>The last valid scenario.</summary>
    public ScenarioFile File => source.FormModel!;

    public bool ComparesEveryQuorum => QuorumSweep.IsUsedBy(File);

    /// <summary>A sentence about the timeout that retries add, or null if it does not apply.</summary>
    public string? RetryTimeoutNote => File.Sweep.Any(axis => Overlaps(axis.Path, "workload.retry"))
        ? ScenarioAssumptions.DescribeRetryTimeout(SweepCells.Of(File).Select(cell => cell.File))
        : ScenarioAssumptions.DescribeRetryTimeout(File);

    // "Every R and W" is one entry of the form, so its fields are replaced together.
    private ImmutableArray<SweepAxis> SeparateAxes => ComparesEveryQuorum ? [] : File.Sweep;

    private ScenarioTree Tree =>
        (_parsed is { } known && ReferenceEquals(known.File, File) ? known : (_parsed = (File, new ScenarioTree(File))).Value).Tree;

    public string Get(ExperimentSetting setting) => setting.Path switch
    {
        "cluster.nodes" => TextTemplate.Format("{0}", File.Cluster.Nodes.Length),
        "workload.rate.open" when File.Workload?.Pace is not Engine.Simulation.Clients.ClientPace.Open => "",
        "workload.retry.max" when File.Workload?.Retry is { } retry => TextTemplate.Format("{0}", retry.Max),
        "cluster.service.background" =>
            File.Cluster.Service?.Background is { } time ? ScenarioValueFormatter.FormatDelay(time) : setting.Default,
        "network.bandwidth" => DefaultedField.Bandwidth.Format(File)!,
        "workload.retry.timeout" when File.Workload?.Retry is { } retry => ScenarioValueFormatter.FormatDuration(retry.Timeout),
        "workload.keys.count" when File.Workload is { Keys.Names: [_, ..] names } => TextTemplate.Format("{0}", names.Length),
        "cluster.hints.window" when File.Cluster.Features.ApplyTo(File.Cluster.Profile).Has(ProtocolFeatures.SafeHints) =>
            Tree.Get(setting.Path) ?? TextTemplate.Format("{0}", Engine.Node.Handoff.SafeHintPolicy.DefaultWindow),
        _ when setting == ExperimentSettings.Sites => TextTemplate.Format("{0}", SiteLayout.Count(File)),
        _ when setting == ExperimentSettings.SiteLatency => FindSiteLatency() ?? "",
        _ => Tree.Get(setting.Path) ?? setting.Default,
    };

    /// <summary>Returns true if a quorum follows N.</summary>
    public bool IsMajority(ExperimentSetting quorum) => Get(quorum) == MajorityQuorums.Keyword;

    public bool IsCompared(ExperimentSetting setting) => File.Sweep.Any(axis => Overlaps(axis.Path, setting.Path));

    /// <summary>Returns the reason that an edit of this draft would be refused, or null. Changes nothing.</summary>
    public string? Check(Func<string?> edit)
    {
        _isDryRun = true;
        try
        {
            return edit();
        }
        finally
        {
            _isDryRun = false;
        }
    }

    /// <summary>Sets a field, together with the fields that depend on it.</summary>
    /// <param name="value">YAML text, or the value as the form displays it.</param>
    public string? Set(ExperimentSetting setting, string value)
    {
        value = SettingNotation.Parse(setting, value, Get(setting));
        var isCount = int.TryParse(value, CultureInfo.InvariantCulture, out var count) && count > 0;
        if (setting == ExperimentSettings.Nodes && isCount && count <= ClusterPart.MaxNodes)
        {
            return count < SiteLayout.Count(File) ? SetupText.InvalidSites : Apply(ClusterResizer.Resize(File, count));
        }

        if (DeclaredLoss.FindCrash(File, setting.Path) is { } crash)
        {
            return Apply(File, [(setting.Path, value), .. DeclaredLoss.Retarget(File, crash, value)]);
        }

        if (setting == ExperimentSettings.ClientTimeout && value.Length == 0)
        {
            return File.Workload?.Retry is { Max: > 0 } ? SetupText.RetriesNeedTimeout : Apply(File, ("workload.retry", ""));
        }

        return setting == ExperimentSettings.N && isCount ? SetReplicas(count)
            : setting == ExperimentSettings.Sites ? SetSites(count)
            : setting == ExperimentSettings.SiteLatency
                ? Apply(File, [.. SiteLayout.GetLatencyPaths(File).Select(path => (path, value))])
            : Apply(AddedRetries.Prepare(File, setting.Path), GetChanges(setting, value));
    }

    /// <summary>Replaces the sweep with one over every R and W.</summary>
    public string? CompareEveryQuorum()
    {
        var n = File.Cluster.Node.Quorum.N;
        return QuorumSweep.Check(n) ?? Apply(WithSweep(File, QuorumSweep.Create(n)));
    }

    /// <summary>Compares a setting in place of one of the sweep's fields.</summary>
    /// <param name="index">The position of the field in the sweep. The sweep's length adds a field.</param>
    public string? Compare(int index, ExperimentSetting setting)
    {
        if (setting == ExperimentSettings.Nodes && SiteLayout.Count(File) > 1)
        {
            return SetupText.SitesNeedFixedNodes;
        }

        var others = SeparateAxes.Where((axis, position) => position != index && axis.Path != setting.Path).ToImmutableArray();
        var candidates = setting.Compared ?? setting.Options;
        var prepared = AddedRetries.Prepare(AddedRetries.ReplaceSweep(File, others), setting.Path);

        // A field can be swept only if its section exists.
        var (file, error) = new ScenarioTree(prepared with { Sweep = [] }).Set(
            setting.Path.EndsWith(".enabled", StringComparison.Ordinal) ? Get(setting) == "false" ? [(setting.Path, "true")] : []
            : setting == ExperimentSettings.Background && File.Cluster.Service is null
                ? GetChanges(ExperimentSettings.Capacity, "2ms")
                : []);
        if (file is null)
        {
            return error;
        }

        var results = candidates.Select(value => (Value: value, Error: CheckValue(file, setting, value))).ToList();
        var valid = results.Where(one => one.Error is null).Take(InitialValues).Select(one => YamlText.ParseValue(one.Value)).ToList();
        return valid.Count == 0
            ? results[0].Error
            : Apply(WithSweep(file, others.Insert(Math.Min(index, others.Length), new(setting.Path, [.. valid]))));
    }

    public string? StopComparing(int index) =>
        Apply(WithSweep(File, ComparesEveryQuorum ? [] : File.Sweep.RemoveAt(index)));

    public string? AddValue(int index, string value)
    {
        try
        {
            var axis = File.Sweep[index];
            var setting = ExperimentSettings.Find(File, axis.Path);
            var compared = axis.Values.Select(ScenarioTree.FormatValue);
            var node = YamlText.ParseValue(SettingNotation.Parse(setting, value, compared));
            return axis.Values.Any(known => ScenarioTree.FormatValue(known) == ScenarioTree.FormatValue(node))
                ? SetupText.DuplicateValue
                : SetValues(index, axis.Values.Add(node));
        }
        catch (TextException invalid)
        {
            return invalid.Message;
        }
    }

    public string? RemoveValue(int index, int position) => SetValues(index, File.Sweep[index].Values.RemoveAt(position));

    public string? ReplaceFault(PlannedFault fault) =>
        Apply(File with { Faults = [.. File.Faults.Select(known => known.Id == fault.Id ? fault : known)] });

    /// <summary>Removes a fault, and stops comparing its fields.</summary>
    public string? RemoveFault(string id) => Apply(WithoutFault(id));

    /// <summary>Replaces a crash with a pause of the same nodes at the same time.</summary>
    public string? ReplaceWithPause(PlannedFault crash)
    {
        var file = WithoutFault(crash.Id);
        var pause = crash with
        {
            Id = FaultTemplates.CreateId(file, "pause"),
            What = new PlannedAction.Pause(crash.What.Selectors[0]),
        };
        var (from, to) = ($"faults.{crash.Id}.", $"faults.{pause.Id}.");
        var sweep = File.Sweep.Where(axis => !Overlaps(axis.Path, $"{from}crash.lose")).Select(axis => axis with
        {
            Path = axis.Path.Replace($"{from}crash.", $"{to}pause.", StringComparison.Ordinal)
                .Replace(from, to, StringComparison.Ordinal),
        });
        return Apply(file with { Faults = file.Faults.Add(pause), Sweep = [.. sweep] });
    }

    /// <summary>Makes a changed copy of the scenario the current one, if it is valid after the further changes.</summary>
    public string? Apply(ScenarioFile changed, params (string Path, string Value)[] changes)
    {
        if (!source.IsFormEnabled)
        {
            return SetupText.FixYaml;
        }

        var (file, error) = new ScenarioTree(changed).Set(changes);
        if (file is not null && !_isDryRun)
        {
            source.ApplyFormEdit(before => ExperimentExplanation.RemoveIfOutdated(before, file));
            onChanged();
        }

        return error;
    }

    // A bundled title would no longer be true.
    private ScenarioFile WithoutFault(string id)
    {
        var file = GalleryCard.All.Any(card => card.Title == File.Title)
            ? File with { Name = NewExperiment.Name, Title = NewExperiment.Title, Summary = "" }
            : File;
        string[] removed = [id, .. DeclaredLoss.FindDeclarations(file, id).Select(fault => fault.Id)];
        return file with
        {
            Faults = file.Faults.RemoveAll(fault => removed.Contains(fault.Id)),
            Sweep = file.Sweep.RemoveAll(axis => removed.Any(one => Overlaps(axis.Path, $"faults.{one}"))),
        };
    }

    private string? SetReplicas(int n)
    {
        if (ComparesEveryQuorum && QuorumSweep.Check(n) is { } error)
        {
            return error;
        }

        var sweep = ComparesEveryQuorum ? QuorumSweep.Create(n) : [.. File.Sweep.Select(axis => LimitQuorums(axis, n))];
        return Apply(File with { Sweep = sweep }, GetChanges(ExperimentSettings.N, TextTemplate.Format("{0}", n)));
    }

    private string? SetSites(int count)
    {
        if (count == SiteLayout.Count(File))
        {
            return null;
        }

        if (count < 1 || count > Math.Min(SiteLayout.MaxSites, File.Cluster.Nodes.Length))
        {
            return SetupText.InvalidSites;
        }

        if (count > 1 && IsCompared(ExperimentSettings.Nodes))
        {
            return SetupText.SitesNeedFixedNodes;
        }

        // A sweep over racks or links would overwrite the sites.
        var sweep = File.Sweep.RemoveAll(axis =>
            Overlaps(axis.Path, ExperimentSettings.Racks.Path) || Overlaps(axis.Path, ExperimentSettings.SiteLatency.Path));
        var latency = FindSiteLatency() ?? ExperimentSettings.SiteLatency.Default;
        var divided = SiteLayout.Divide(File with { Sweep = sweep }, count);
        return Apply(divided, [.. SiteLayout.GetLatencyPaths(divided).Select(path => (path, latency))]);
    }

    private string? FindSiteLatency() =>
        SiteLayout.GetLatencyPaths(File).Select(Tree.Get).Distinct().ToList() is [var shared] ? shared : null;

    private (string Path, string Value)[] GetChanges(ExperimentSetting setting, string value) =>
        setting == ExperimentSettings.Capacity && value.Length == 0
            ? [("cluster.service", "")]
            : [(setting.Path, value), .. DependentFields.List(File, setting.Path, value)];

    private string? SetValues(int index, ImmutableArray<TextNode> values) => values.IsEmpty
        ? StopComparing(index)
        : Apply(WithSweep(File, File.Sweep.SetItem(index, File.Sweep[index] with { Values = values })));

    private static ScenarioFile WithSweep(ScenarioFile file, ImmutableArray<SweepAxis> sweep) =>
        AddedRetries.ReplaceSweep(file, sweep) with { AdaptsToSweep = true };

    // A comparison does not start with a value of N that would lower R or W.
    private static string? CheckValue(ScenarioFile file, ExperimentSetting setting, string value) =>
        DependentFields.ReadNodeCount(setting.Path, YamlText.ParseValue(value)) is { } count
            ? new ScenarioTree(ClusterResizer.Resize(file, count)).Set([]).Error
            : new ScenarioTree(file).Set([(setting.Path, value)]).Error;

    private static SweepAxis LimitQuorums(SweepAxis axis, int n) =>
        (axis.Path == ExperimentSettings.R.Path || axis.Path == ExperimentSettings.W.Path)
        && axis.Values.RemoveAll(value => int.TryParse(ScenarioTree.FormatValue(value), CultureInfo.InvariantCulture, out var size) && size > n)
            is [_, ..] values
            ? axis with { Values = values }
            : axis;
}
