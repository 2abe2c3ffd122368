// Multiple-choice questions that are generated from the current state of a run.
using DynamoKv.Engine.Lessons.Steps;
using DynamoKv.Engine.Projections.Graphs;
using DynamoKv.Engine.Projections.Merkle;
using static DynamoKv.Engine.Texts.NumberText;

namespace DynamoKv.Engine.Lessons.Questions;

/// <summary>A generated multiple-choice question with exactly one correct answer.</summary>
/// <param name="About">The key that the question concerns, if any.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record AskedQuestion(string Text, ImmutableArray<AnswerOption> Options, Key? About)
{
    /// <summary>The names of the views that would give away the answer, such as "versions".</summary>
    public ImmutableArray<string> ToldBy { get; init; } = [];

    /// <summary>The clocks that the question compares, or null if it compares none.</summary>
    internal ClockPair? Compared { get; init; }
}

/// <summary>Generates a question from the state of a run, computing the answer with the nodes' own code.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public closed record LiveQuestion
{
    /// <summary>Generates the question, or returns null if it does not apply to the current state.</summary>
    public abstract AskedQuestion? Ask(LessonMoment moment);

    /// <summary>Generates a question of any applicable kind, or returns null if none applies.</summary>
    /// <param name="turn">The number of questions asked so far, used to rotate through the kinds.</param>
    public static AskedQuestion? Any(LessonMoment moment, int turn)
    {
        var number = moment.Snapshot.EventNumber;
        var nodes = moment.Snapshot.Nodes.Keys.ToArray();
        LiveQuestion[] all =
        [
            new FirstNode(Key.Of(string.Create(CultureInfo.InvariantCulture, $"cart:{number}"))), new Winner(null),
            .. nodes.Length < 2 ? [] : new[] { new HashesCompared(nodes[number % nodes.Length], nodes[(number + 1) % nodes.Length]) },
        ];
        var applicable = all.Select(question => question.Ask(moment)).OfType<AskedQuestion>().ToArray();
        return applicable.Length == 0 ? null : applicable[turn % applicable.Length];
    }

    /// <summary>
    /// Asks which node is first in a key's preference list (Dynamo paper, sections 4.2 and 4.3). The key does not need
    /// to exist.
    /// </summary>
    public sealed record FirstNode(Key Key) : LiveQuestion
    {
        private const int MaxOptions = 5;

        /// <summary>Selects the student's own variant of <see cref="Key"/>, or 0 to ask about the key itself.</summary>
        internal int Seed { get; init; }

        /// <inheritdoc/>
        public override AskedQuestion? Ask(LessonMoment moment)
        {
            if (Seed != 0)
            {
                return new FirstNode(StudentQuestions.ChooseKey(Key, Seed, moment.Placement.Current)).Ask(moment);
            }

            var preferenceList = moment.Placement.Current.PreferenceList(Ring.RingPosition.OfKey(Key), MaxOptions);
            var primaries = moment.PrimariesOf(Key);
            return preferenceList.Length < 2 ? null : new AskedQuestion(
                $"A client writes the key '{Key}' now. Which node is first in the key's preference list?",
                [.. preferenceList.Order().Select(node => new AnswerOption(node.Value, node == preferenceList[0], ExplainOption(node, preferenceList, primaries)))], Key);
        }

        private string ExplainOption(NodeId node, ImmutableArray<NodeId> preferenceList, ImmutableArray<NodeId> primaries) =>
            node == preferenceList[0] ? $"The first token clockwise from '{Key}' belongs to {node}. The key's replicas are {string.Join(", ", primaries)}, in that order."
            : primaries.Contains(node) ? $"{node} also stores the key, but {preferenceList[0]} comes first clockwise from the key. The preference list is {string.Join(", ", primaries)}."
            : $"{node} does not store this key. The key's replicas are the first nodes clockwise from it: {string.Join(", ", primaries)}.";
    }

    /// <summary>Asks which of a key's two latest versions is kept (Dynamo paper, section 4.4).</summary>
    /// <param name="Key">The key, or null for the most recently written key.</param>
    public sealed record Winner(Key? Key) : LiveQuestion
    {
        /// <summary>Larger vector clocks are too hard to compare by eye.</summary>
        private const int MaxClockEntries = 5;

        /// <inheritdoc/>
        public override AskedQuestion? Ask(LessonMoment moment)
        {
            var stored = moment.Log.Select(entry => entry.What).OfType<TraceEvent.VersionsStored>()
                .Where(what => what.Reason == StoreReason.Coordinated && (Key is null || what.Key == Key));
            var written = stored.SelectMany(what => what.Versions.Siblings.Select(version => (what.Key, Version: version))).Where(one => !one.Version.IsTombstone)
                .DistinctBy(one => (one.Key, one.Version.Dot)).ToArray();
            var newest = written.LastOrDefault().Key;
            return written.Where(one => one.Key == newest).TakeLast(2).Select(one => one.Version).ToArray() is [var older, var newer]
                && older.ValueAsText() != newer.ValueAsText() && Math.Max(older.Clock.Count, newer.Clock.Count) <= MaxClockEntries
                ? Ask(newest, older, newer, moment.Options.VersionMode, WriteNumbering.FromLog(moment.Log, newest))
                : null;
        }

        private static AskedQuestion Ask(Key key, Sibling left, Sibling right, VersionMode mode, WriteNumbering numbers)
        {
            var (leftClock, rightClock) = mode == VersionMode.LastWriteWins
                ? (numbers.Format(left.Clock), numbers.Format(right.Clock))
                : (numbers.Format(left), numbers.Format(right));
            var (first, second) = (left.ValueAsText(), right.ValueAsText());
            var (isNewer, isOlder) = mode == VersionMode.LastWriteWins
                ? (right.WrittenAt >= left.WrittenAt, right.WrittenAt < left.WrittenAt)
                : (right.Past.Covers(left.Dot), left.Past.Covers(right.Dot));
            var explanation = mode == VersionMode.LastWriteWins
                ? $"This cluster uses last-write-wins, so it keeps the version with the later timestamp ({(isNewer ? right : left).WrittenAt} s)."
                : isNewer ? $"{rightClock} descends from {leftClock}. The client that wrote '{second}' had already seen '{first}'."
                : isOlder ? $"{leftClock} descends from {rightClock}. The client that wrote '{first}' had already seen '{second}'."
                : $"{leftClock} and {rightClock} are concurrent. Neither client had seen the other's version.";
            return new AskedQuestion(
                $"The key '{key}' has two versions: '{first}' with vector clock {leftClock} and '{second}' with vector clock {rightClock}. Which one does the store keep?",
                [
                    new AnswerOption($"'{first}'", isOlder, explanation), new AnswerOption($"'{second}'", isNewer, explanation),
                    new AnswerOption("Both, as siblings", !isNewer && !isOlder, explanation),
                ],
                key)
            {
                ToldBy = ["versions", "state"],
                Compared = new ClockPair(leftClock, rightClock),
            };
        }
    }

    /// <summary>Asks how many Merkle tree hashes two replicas will compare (Dynamo paper, section 4.7).</summary>
    public sealed record HashesCompared(NodeId Source, NodeId Target) : LiveQuestion
    {
        /// <inheritdoc/>
        public override AskedQuestion? Ask(LessonMoment moment)
        {
            if (moment.Options.AntiEntropy is not { } trees || !moment.Snapshot.Nodes.ContainsKey(Source)
                || !moment.Snapshot.Nodes.ContainsKey(Target))
            {
                return null;
            }

            var found = ReplicaComparison.Of(moment.Snapshot, moment.Placement, Source, Target, moment.Options.Quorum.N, trees.Leaves);
            (long Count, string Says)[] distractors =
            [
                (found.Leaves, "That is the total number of leaves. The nodes do not compare every leaf, because they skip any subtree whose hashes match."),
                (found.FullCopyKeys, "That is the number of keys that a full copy would send. Merkle trees make a full copy unnecessary."),
                (found.Hashes * 2, "That is too many. When two hashes match, the nodes skip everything below them."),
                (1, $"One hash would be enough for a single tree. However, the nodes share {found.Ranges.Length} ranges, each with its own tree, and every root is compared."),
            ];
            var right = new AnswerOption(FormatInteger(found.Hashes), true, found.DifferingKeys == 0
                ? $"The replicas are identical, so only the {found.Ranges.Length} pairs of roots are compared."
                : $"The nodes compare the roots of {found.Ranges.Length} ranges and then descend only toward the leaves that differ ({found.DifferingLeaves} in total).");
            var wrong = distractors.Where(distractor => distractor.Count != found.Hashes
                && distractor.Count > 0).DistinctBy(distractor => distractor.Count).Take(3);
            if (found.Ranges.IsEmpty || found.Hashes == 0 || !wrong.Any())
            {
                return null;
            }

            return new AskedQuestion(
                $"{Source} and {Target} compare their Merkle trees now. How many hashes do they compare to find all differences?",
                [
                    .. wrong.Select(distractor => new AnswerOption(FormatInteger(distractor.Count), false, distractor.Says)).Append(right)
                        .OrderBy(option => option.Text.Length).ThenBy(option => option.Text, StringComparer.Ordinal),
                ],
                null)
            {
                ToldBy = ["merkle"],
            };
        }
    }
}
