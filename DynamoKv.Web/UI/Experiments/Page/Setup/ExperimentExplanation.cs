using DynamoKv.Engine.Scenarios;
using DynamoKv.Web.Sessions.Library;

namespace DynamoKv.Web.UI.Experiments.Page.Setup;

/// <summary>Shows a scenario's explanation only while the experiment is the one that it was written for.</summary>
internal sealed class ExperimentExplanation
{
    private static readonly string[] ChartFolders = ["paper", "experiments"];

    private ScenarioFile _explained;

    private ExperimentExplanation(ScenarioFile explained) => _explained = explained;

    /// <summary>The explanation, or null if there is none or the experiment has been edited.</summary>
    public string? Text { get; private set; }

    /// <summary>True if the experiment's subject is a chart, so that the explanation precedes the headline.</summary>
    public bool IsLeading { get; private init; }

    /// <param name="originals">The scenarios of which the file may be an edited copy, such as one in a link.</param>
    public static ExperimentExplanation Open(ScenarioFile file, IEnumerable<ScenarioEntry> originals)
    {
        var original = file.Explanation.Length == 0
            ? null
            : originals.FirstOrDefault(entry => entry.ParseResult.File?.Explanation == file.Explanation);
        var explanation = new ExperimentExplanation(original?.ParseResult.File ?? file)
        {
            IsLeading = original is not null && ChartFolders.Contains(original.Folder),
        };
        explanation.Update(file);
        return explanation;
    }

    /// <summary>Returns an edited scenario, without its explanation if the edit changed what is simulated.</summary>
    public static ScenarioFile RemoveIfOutdated(ScenarioFile before, ScenarioFile after) =>
        after.Explanation.Length == 0 || AreSameExperiment(before, after) ? after : after with { Explanation = "" };

    /// <summary>Follows an edit. A rewritten explanation belongs to the experiment as it is now.</summary>
    public void Update(ScenarioFile file)
    {
        if (file.Explanation.Length == 0)
        {
            Text = null;
            return;
        }

        if (file.Explanation != _explained.Explanation)
        {
            _explained = file;
        }

        Text = AreSameExperiment(_explained, file) ? file.Explanation : null;
    }

    private static bool AreSameExperiment(ScenarioFile one, ScenarioFile other) => Describe(one) == Describe(other);

    // Names, charts, the target and the number of seeds do not change why a result occurs.
    private static string Describe(ScenarioFile file) => ScenarioWriter.Write(
        file with { Name = "any", Title = "", Summary = "", Theme = "", Charts = [], Target = ServiceTarget.None, Repeat = 1 });
}
