// Checks on what happened, and on how the cluster stands.
using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Projections;
using DynamoKv.Engine.Scenarios.Running;
using DynamoKv.Engine.Simulation.Planning;

namespace DynamoKv.Engine.Lessons.Checks;

public abstract partial record LessonCheck
{
    /// <summary>Something happened, as often as the filter's number says.</summary>
    /// <param name="IsEver">Whether what happened before the step began counts too.</param>
    public sealed record Happened(EventFilter Event, bool IsEver = false) : LessonCheck
    {
        /// <inheritdoc/>
        public override string Words =>
            (EventKind.Find(Event.Kind)?.Summary ?? Event.Kind) + Said(" on node {0}", Event.Node) + Said(", involving node {0}", Event.Owner)
            + Said(" for key {0}", Event.Key)
            + (Event.Nth > 1 ? $" ({Event.Nth} times)" : "") + (IsEver ? " during or before this step" : "");

        /// <inheritdoc/>
        public override CheckResult Look(LessonMoment moment) =>
            (IsEver ? moment.Log : moment.Entries).Where(Event.Fits).Skip(Event.Nth - 1).FirstOrDefault() is { } found ? CheckResult.At(found.Number) : CheckResult.Not;
    }

    /// <summary>A node crashed since the step began, and lost just this by it.</summary>
    public sealed record Crashed(NodeId? Node, CrashLoss Loss) : LessonCheck
    {
        /// <inheritdoc/>
        public override string Words => (Node?.Value ?? "a node") + Loss switch
        {
            CrashLoss.Memory => " crashed and lost its memory",
            CrashLoss.Unsynced => " lost power and the data that was not yet on disk",
            _ => " lost its disk",
        };

        /// <inheritdoc/>
        public override CheckResult Look(LessonMoment moment) =>
            moment.Entries.FirstOrDefault(entry => entry.What is WorldEvent.NodeCrashed crash && crash.Loss == Loss && (Node is null || crash.Node == Node)) is { } found
                ? CheckResult.At(found.Number)
                : CheckResult.Not;
    }

    /// <summary>A node is up, down or paused.</summary>
    public sealed record NodeIs(NodeId Node, NodeCondition Condition) : LessonCheck
    {
        /// <inheritdoc/>
        public override string Words => $"{Node} is {Condition.ToString().ToLowerInvariant()}";

        /// <inheritdoc/>
        public override bool IsOfPicture => true;

        /// <inheritdoc/>
        public override CheckResult Look(LessonMoment moment) =>
            CheckResult.Now(moment.Snapshot.Nodes.TryGetValue(Node, out var view)
                && view.Condition == Condition, moment);
    }

    /// <summary>Exactly these nodes hold a live version of a key; a fallback's hint does not count.</summary>
    public sealed record HeldBy(Key Key, ImmutableArray<NodeId> Nodes) : LessonCheck
    {
        /// <inheritdoc/>
        public override string Words => $"{Key} is stored on {string.Join(", ", Nodes)} and on no other node";

        /// <inheritdoc/>
        public override bool IsOfPicture => true;

        /// <inheritdoc/>
        public override CheckResult Look(LessonMoment moment) => CheckResult.Now(
            moment.Snapshot.Nodes.Values.Where(view => view.Rows.TryGetValue(Key, out var held)
                && held.HasLiveValue).Select(view => view.Id).SequenceEqual(Nodes.Order()), moment);

        /// <inheritdoc/>
        public bool Equals(HeldBy? other) => other is not null && Key == other.Key && Nodes.SequenceEqual(other.Nodes);

        /// <inheritdoc/>
        public override int GetHashCode() => Key.GetHashCode();
    }

    /// <summary>So many live versions of a key stand side by side, over all nodes.</summary>
    public sealed record Siblings(Key Key, int Count) : LessonCheck
    {
        /// <inheritdoc/>
        public override string Words => $"{Key} has {Counted(Count, "live version")}";

        /// <inheritdoc/>
        public override bool IsOfPicture => true;

        /// <inheritdoc/>
        public override CheckResult Look(LessonMoment moment)
        {
            var held = moment.Snapshot.Nodes.Values.Select(view => view.Rows.GetValueOrDefault(Key, SiblingSet.Empty));
            var merged = held.Aggregate(SiblingSet.Empty, moment.Options.VersionRules.Merge);
            return CheckResult.Now(merged.LiveCount == Count, moment);
        }
    }

    /// <summary>A live version of a key has this clock on some node.</summary>
    /// <param name="Text">As clocks are written: "[(A,2),(B,1)]".</param>
    public sealed record Clock(Key Key, string Text) : LessonCheck
    {
        /// <inheritdoc/>
        public override string Words => $"a version of {Key} has the vector clock {Text}";

        /// <inheritdoc/>
        public override bool IsOfPicture => true;

        /// <inheritdoc/>
        public override CheckResult Look(LessonMoment moment)
        {
            var held = moment.Snapshot.Nodes.Values.SelectMany(view => view.Rows.GetValueOrDefault(Key, SiblingSet.Empty).Siblings);
            return CheckResult.Now(held.Any(version => !version.IsTombstone
                && version.Clock.ToString() == Text.Replace(" ", "", StringComparison.Ordinal)), moment);
        }
    }

    /// <summary>These nodes keep a key, in this order of preference.</summary>
    public sealed record Replicas(Key Key, ImmutableArray<NodeId> Nodes) : LessonCheck
    {
        /// <inheritdoc/>
        public override string Words => $"the preference list of {Key} is {string.Join(", ", Nodes)}";

        /// <inheritdoc/>
        public override CheckResult Look(LessonMoment moment) =>
            CheckResult.Now(moment.PrimariesOf(Key).SequenceEqual(Nodes), moment);

        /// <inheritdoc/>
        public bool Equals(Replicas? other) => other is not null && Key == other.Key
            && Nodes.SequenceEqual(other.Nodes);

        /// <inheritdoc/>
        public override int GetHashCode() => Key.GetHashCode();
    }

    /// <summary>The replicas of a key, or of all keys, hold the same.</summary>
    public sealed record ReplicasAgree(Key? Key) : LessonCheck
    {
        /// <inheritdoc/>
        public override string Words => Key is { } key
            ? $"all replicas of {key} are identical" : "the replicas of every key are identical";

        /// <inheritdoc/>
        public override CheckResult Look(LessonMoment moment)
        {
            var keys = Key is { } one ? [one] : moment.Snapshot.Nodes.Values.SelectMany(view => view.Rows.Keys).Distinct();
            return CheckResult.Now(keys.All(key => AgreeOn(key, moment)), moment);
        }

        private static bool AgreeOn(Key key, LessonMoment moment) =>
            moment.PrimariesOf(key).Select(node => moment.Snapshot.Nodes[node].Rows.GetValueOrDefault(key, SiblingSet.Empty)).Distinct().Count() == 1;
    }

    /// <summary>At the cursor a node keeps a hint for another one (Dynamo 4.6).</summary>
    /// <param name="Target">For whom; null: for anybody.</param>
    /// <param name="Holder">Who keeps it; null: anybody.</param>
    public sealed record HintKept(NodeId? Target, NodeId? Holder) : LessonCheck
    {
        /// <inheritdoc/>
        public override string Words => (Holder?.Value ?? "a node") + " holds a hint" + Said(" for {0}", Target);

        /// <inheritdoc/>
        public override bool IsOfPicture => true;

        /// <inheritdoc/>
        public override CheckResult Look(LessonMoment moment) => CheckResult.Now(
            moment.Snapshot.Nodes.Values.Any(view => (Holder is null || view.Id == Holder)
                && view.KeptHints.Any(kept => Target is null || kept.Target == Target)), moment);
    }

    /// <summary>The scenario's assertion has a verdict, and no more than so many things were broken for it.</summary>
    /// <param name="Assertion">The assertion's name.</param>
    /// <param name="Outcome">The verdict.</param>
    /// <param name="Because">Words that stand in its reason; null: any reason.</param>
    /// <param name="MaxFaults">The most faults, crashes and pauses; null: any number.</param>
    public sealed record Verdict(string Assertion, VerdictOutcome Outcome, string? Because, int? MaxFaults) : LessonCheck
    {
        /// <summary>
        /// What it is about: a failing verdict has this key among its evidence, a passing one has not; null: any.
        /// </summary>
        public Key? Key { get; init; }

        /// <summary>
        /// Whether the evidence has to be something that the person in front of the page asked since the step began.
        /// </summary>
        public bool IsMine { get; init; }

        /// <inheritdoc/>
        public override string Words => $"the verdict of assertion {Assertion}" + Said(" for key {0}", Key) + $" is '{Outcome.ToString().ToLowerInvariant()}'"
            + (IsMine ? " for a request made in this step" : "") + Said(", with '{0}' in its explanation", Because) + (MaxFaults is { } most
                ? $", after at most {Counted(most, "fault")}" : "");

        /// <inheritdoc/>
        public override CheckResult Look(LessonMoment moment)
        {
            var broken = moment.Entries.Count(entry => entry.What is WorldEvent.FaultInjected or WorldEvent.NodeCrashed or WorldEvent.NodePaused or WorldEvent.BitFlipped);
            if (broken > (MaxFaults ?? int.MaxValue))
            {
                return CheckResult.Not;
            }

            var verdict = moment.Judge().FirstOrDefault(one => one.Id == Assertion && one.Sentence.Contains(Because ?? "", StringComparison.OrdinalIgnoreCase));
            return verdict is null ? CheckResult.Not
                : Key is not null || IsMine ? OfRows(verdict, moment)
                : verdict.Outcome != Outcome ? CheckResult.Not
                : CheckResult.At(verdict.Lines.IsEmpty ? moment.Snapshot.EventNumber : verdict.Lines[^1]);
        }

        private CheckResult OfRows(AssertionVerdict verdict, LessonMoment moment)
        {
            var mine = IsMine ? StudentRequest.Since(moment).Select(asked => asked.Entered).ToHashSet() : null;
            var row = verdict.Witness.FirstOrDefault(row => (Key is null || row.Key == Key) && mine?.Contains(row.BeginLine) != false);
            return Outcome != VerdictOutcome.Fail ? CheckResult.Now(row is null && verdict.Outcome != VerdictOutcome.Unknown, moment)
                : row is null ? CheckResult.Not
                : CheckResult.At(row.BeginLine);
        }
    }
}
