using System.Text.Json;
using System.Text.Json.Serialization;
using DynamoKv.Engine.Lessons;

namespace DynamoKv.Web.UI.Classrooms.Model;

/// <summary>
/// Converts between a class state and its records in the archive. Their keys and field names are a stored format, so
/// renaming one requires a migration.
/// </summary>
/// <remarks>
/// Records are small, because with one document per class, every vote would rewrite all earlier votes. Unknown keys and
/// fields are ignored. In these keys, ID is the SHA-256 hash of the secret in a student's browser:
/// <list type="bullet">
/// <item><c>start_order</c>: A number that orders the open classes by when they started.</item>
/// <item><c>topic</c>: The current topic, the tracked lesson steps, and whether students may explore.</item>
/// <item><c>cursor</c>: The presented run, and the event and views at which the teacher last paused.</item>
/// <item><c>slide</c>: The latest slide of a lecture, and whether the class still sees it.</item>
/// <item><c>member/ID</c>: The nickname, the student ID, and the order and time of joining.</item>
/// <item><c>step/ID/LESSON/STEP</c>: The attempts, first and last answers, hints and times for a lesson step.</item>
/// <item><c>question/NUMBER</c>: A prediction question, its answers and its voting state.</item>
/// <item><c>question_run</c>: The run that demonstrates the latest lesson question, or the lesson's first step as
/// question 0. It stays hidden while voting is open.</item>
/// <item><c>vote/NUMBER/ID</c>: The chosen answer and its time.</item>
/// <item><c>run/NUMBER</c>: The archive ID of a run, and whether the run is the teacher's.</item>
/// </list>
/// </remarks>
internal static class ClassRecords
{
    private const string TopicKey = "topic";
    private const string CursorKey = "cursor";
    private const string SlideKey = "slide";
    private const string QuestionRunKey = "question_run";
    private const string MemberPrefix = "member/";
    private const string StepPrefix = "step/";
    private const string QuestionPrefix = "question/";
    private const string VotePrefix = "vote/";

    private static readonly JsonSerializerOptions JsonOptions = new()
    {
        PropertyNamingPolicy = JsonNamingPolicy.SnakeCaseLower,
        IgnoreReadOnlyProperties = true,
        RespectNullableAnnotations = true,
        RespectRequiredConstructorParameters = true,
        Converters =
        {
            new JsonStringEnumConverter<PredictionState>(JsonNamingPolicy.SnakeCaseLower),
            new JsonStringEnumConverter<SlidePhase>(JsonNamingPolicy.SnakeCaseLower),
        },
    };

    /// <summary>Returns only the records that differ between two states of a class that has not ended.</summary>
    public static Dictionary<string, string?> GetChanges(ClassState before, ClassState after)
    {
        var changes = new Dictionary<string, string?>(StringComparer.Ordinal);
        if (ToRecord(after) != ToRecord(before))
        {
            changes[TopicKey] = Serialize(ToRecord(after));
        }

        // Playback moves the cursor ten times per second, so only the position at which it stops is stored.
        if (after.Cursor is { } cursor && cursor != before.Cursor
            && (!cursor.IsPlaying || cursor.RunName != before.Cursor?.RunName))
        {
            changes[CursorKey] = Serialize(new CursorRecord(
                cursor.RunName, cursor.EventNumber, cursor.Now.Microseconds, cursor.Views, cursor.Selection,
                cursor.SelectedKey));
        }

        if (after.Lecture is { } lecture && lecture != before.Lecture)
        {
            changes[SlideKey] = Serialize(SlideRecord.From(lecture));
        }

        if (after.PredictionRun != before.PredictionRun)
        {
            changes[QuestionRunKey] = after.PredictionRun is { } run ? Serialize(ToRecord(run)) : null;
        }

        foreach (var (index, old, member) in FindChanged(before.Members, after.Members))
        {
            AddMemberChanges(changes, index + 1, old, member);
        }

        foreach (var (_, old, prediction) in FindChanged(before.Predictions, after.Predictions))
        {
            AddPredictionChanges(changes, old, prediction);
        }

        return changes;
    }

    /// <param name="findLesson">Finds the lesson of a stored slide by its ID.</param>
    /// <exception cref="JsonException">A record is corrupt.</exception>
    public static ClassState Read(
        ClassState empty, IReadOnlyDictionary<string, string> records, Func<string, Lesson?>? findLesson = null)
    {
        var topic = records.TryGetValue(TopicKey, out var text) ? Deserialize<TopicRecord>(text) : ToRecord(empty);
        var cursor = records.TryGetValue(CursorKey, out text) ? Deserialize<CursorRecord>(text) : null;
        var state = empty with
        {
            SubjectId = topic.Id,
            SubjectTitle = topic.Title,
            Steps = topic.Steps,
            OmittedStepCount = topic.OmittedSteps,
            EarlierPredictionCount = topic.EarlierQuestions,
            IsExplorationAllowed = topic.IsExplorationAllowed,
            Cursor = cursor is null ? null : new TeacherCursor(cursor.Run, cursor.Event)
            {
                Now = new Instant(cursor.Microseconds),
                Views = cursor.Views,
                Selection = cursor.Selection,
                SelectedKey = cursor.Key,
            },
            PredictionRun = records.TryGetValue(QuestionRunKey, out text)
                ? ReadPredictionRun(Deserialize<QuestionRunRecord>(text))
                : null,
            Members =
            [
                .. ReadAll<MemberRecord>(records, MemberPrefix).OrderBy(pair => pair.Value.Number)
                    .Select(pair => ReadMember(records, pair.Key, pair.Value)),
            ],
            Predictions =
            [
                .. ReadAll<QuestionRecord>(records, QuestionPrefix).OrderBy(pair => pair.Value.Number)
                    .Select(pair => ReadPrediction(records, pair.Value)),
            ],
        };
        if (!IsConsistent(state))
        {
            throw new JsonException("The records contradict each other.");
        }

        if (records.TryGetValue(SlideKey, out text))
        {
            state = RestoreSlide(state, Deserialize<SlideRecord>(text), findLesson);
        }

        // A lecture can continue the vote on an earlier question.
        var open = state.Predictions.Find(prediction => prediction.State == PredictionState.Open);
        return open is null ? state : state.ReturnToPrediction(open.Number).State;
    }

    public static string Serialize<T>(T record) => JsonSerializer.Serialize(record, JsonOptions);

    /// <summary>Reads the records whose keys have a prefix, and returns them by the rest of the key.</summary>
    /// <exception cref="JsonException">A record is corrupt.</exception>
    public static ImmutableDictionary<string, T> ReadAll<T>(
        IReadOnlyDictionary<string, string> records, string prefix) =>
        records.Where(pair => pair.Key.StartsWith(prefix, StringComparison.Ordinal))
            .ToImmutableDictionary(pair => pair.Key[prefix.Length..], pair => Deserialize<T>(pair.Value));

    private static ClassState RestoreSlide(ClassState state, SlideRecord slide, Func<string, Lesson?>? findLesson)
    {
        if (slide.ToLecture(findLesson) is not { } lecture)
        {
            // Without its slide, the run would appear with a log that can answer the open question.
            return slide.IsHidden ? state : state with { Cursor = null };
        }

        return state with { Lecture = lecture, Exhibit = lecture.IsHidden ? null : lecture.Slide.Figure };
    }

    // The pages use these numbers as indexes.
    private static bool IsConsistent(ClassState state) =>
        state.EarlierPredictionCount >= 0 && state.EarlierPredictionCount <= state.Predictions.Count
        && state.Predictions.Select(prediction => prediction.Number)
            .SequenceEqual(Enumerable.Range(1, state.Predictions.Count))
        && state.Predictions.All(prediction => prediction.Definition.ValidationError == ClassroomError.None
            && prediction.Answers.Values.All(option => option >= 0 && option < prediction.Definition.Options.Length));

    private static T Deserialize<T>(string text) =>
        JsonSerializer.Deserialize<T>(text, JsonOptions) ?? throw new JsonException("A record is null.");

    // A class only appends to its lists or replaces their items.
    private static IEnumerable<(int Index, T? Old, T New)> FindChanged<T>(
        ImmutableList<T> before, ImmutableList<T> after)
        where T : class => ReferenceEquals(before, after) ? [] : after
        .Select((item, index) => (Index: index, Old: before.ElementAtOrDefault(index), New: item))
        .Where(pair => !ReferenceEquals(pair.Old, pair.New));

    private static void AddMemberChanges(
        Dictionary<string, string?> changes, int number, ClassMember? old, ClassMember member)
    {
        if (old is null)
        {
            changes[MemberPrefix + member.Id] =
                Serialize(new MemberRecord(number, member.Nickname, member.StudentId, member.JoinedAt));
        }

        foreach (var (step, result) in member.StepResults)
        {
            if (old?.StepResults.GetValueOrDefault(step) != result)
            {
                changes[$"{StepPrefix}{member.Id}/{step}"] = Serialize(result);
            }
        }
    }

    private static void AddPredictionChanges(
        Dictionary<string, string?> changes, ClassPrediction? old, ClassPrediction prediction)
    {
        if (old is null || ToRecord(old) != ToRecord(prediction))
        {
            changes[QuestionPrefix + prediction.Number.ToString(CultureInfo.InvariantCulture)] =
                Serialize(ToRecord(prediction));
        }

        foreach (var (member, option) in prediction.Answers.Where(pair => old?.GetAnswer(pair.Key) != pair.Value))
        {
            changes[GetVotePrefix(prediction.Number) + member] =
                Serialize(new VoteRecord(option, prediction.AnswerTimes.GetValueOrDefault(member)));
        }
    }

    private static ClassMember ReadMember(
        IReadOnlyDictionary<string, string> records, string id, MemberRecord member) =>
        new(id, member.Nickname)
        {
            StudentId = member.StudentId,
            JoinedAt = member.JoinedAt,
            StepResults = ReadAll<StepResult>(records, $"{StepPrefix}{id}/"),
        };

    private static ClassPrediction ReadPrediction(IReadOnlyDictionary<string, string> records, QuestionRecord question)
    {
        var votes = ReadAll<VoteRecord>(records, GetVotePrefix(question.Number));
        var answers = votes.ToImmutableSortedDictionary(
            vote => vote.Key, vote => vote.Value.Option, StringComparer.Ordinal);
        return new ClassPrediction(question.Number, question.Definition, question.State, answers)
        {
            AnswerTimes = votes.ToImmutableDictionary(vote => vote.Key, vote => vote.Value.At),
            IsDemonstrated = question.IsDemonstrated,
        };
    }

    private static PredictionRun ReadPredictionRun(QuestionRunRecord run) =>
        new(run.Run, run.QuestionEvent, run.OutcomeEvent)
        {
            PredictionNumber = run.Question,
            ClientNames = RequestRecord.ToClientNames(run.Requests),
            ShowsTokens = run.ShowsTokens,
            ShowsBackground = run.ShowsBackground,
        };

    private static string GetVotePrefix(int question) =>
        string.Create(CultureInfo.InvariantCulture, $"{VotePrefix}{question}/");

    private static TopicRecord ToRecord(ClassState state) => new(
        state.SubjectId, state.SubjectTitle, state.Steps, state.OmittedStepCount, state.EarlierPredictionCount,
        state.IsExplorationAllowed);

    private static QuestionRecord ToRecord(ClassPrediction prediction) =>
        new(prediction.Number, prediction.Definition, prediction.State, prediction.IsDemonstrated);

    private static QuestionRunRecord ToRecord(PredictionRun run) => new(
        run.PredictionNumber, run.RunName, run.QuestionEvent, run.OutcomeEvent, run.ShowsTokens, run.ShowsBackground,
        RequestRecord.From(run.ClientNames));

    private sealed record TopicRecord(
        string Id, string Title, ImmutableList<ClassStep> Steps, int OmittedSteps, int EarlierQuestions,
        bool IsExplorationAllowed);

    private sealed record CursorRecord(
        string Run, long Event, long Microseconds, string Views, string Selection, string? Key);

    private sealed record MemberRecord(int Number, string Nickname, string StudentId, DateTimeOffset? JoinedAt);

    private sealed record QuestionRecord(
        int Number, PredictionDefinition Definition, PredictionState State, bool IsDemonstrated);

    private sealed record QuestionRunRecord(
        int Question, string Run, long QuestionEvent, long OutcomeEvent, bool ShowsTokens, bool ShowsBackground,
        ImmutableList<RequestRecord> Requests);

    private sealed record VoteRecord(int Option, DateTimeOffset? At);
}
