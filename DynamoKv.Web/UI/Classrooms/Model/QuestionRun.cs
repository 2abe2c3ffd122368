using DynamoKv.Web.Sessions.Archive;
using DynamoKv.Web.Sessions.Registry;

namespace DynamoKv.Web.UI.Classrooms.Model;

/// <summary>Recognizes the run of an open question, which already contains the outcome.</summary>
public static class QuestionRun
{
    /// <summary>Returns true if voting is open, and one of the names refers to that run or to its stored copy.</summary>
    public static bool IsNamedBy(ClassState state, IEnumerable<string> names, IRunRegistry runs) =>
        state is { CurrentPrediction: { State: PredictionState.Open } question, PredictionRun: { } run }
        && run.PredictionNumber == question.Number
        && names.Any(name => (runs.Find(name)?.Name ?? name) == run.RunName
            || (RunArchiveService.ParseRunId(name) is { } id && id == runs.StoredRuns?.Find(run.RunName)?.Id));
}
