// Lesson checks for logged events and cluster state.
using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Projections;
using DynamoKv.Engine.Scenarios.Running;
using DynamoKv.Engine.Simulation.Planning;

namespace DynamoKv.Engine.Lessons.Checks;

public abstract partial record LessonCheck
{
    /// <summary>Checks that an event occurred at least as many times as the filter specifies.</summary>
    /// <param name="IsEver">True to also count events from before the step began.</param>
    public sealed record Happened(EventFilter Event, bool IsEver = false) : LessonCheck
    {
        /// <inheritdoc/>
        public override string Words =>
            (EventKind.Find(Event.Kind)?.Summary ?? Event.Kind) + FormatIfPresent(" on node {0}", Event.Node) + FormatIfPresent(", involving node {0}", Event.Owner)
            + FormatIfPresent(" for key {0}", Event.Key)
            + (Event.Nth > 1 ? $" ({Event.Nth} times)" : "") + (IsEver ? " during or before this step" : "");

        /// <inheritdoc/>
        public override CheckResult Look(LessonMoment moment) =>
            (IsEver ? moment.Log : moment.Entries).Where(Event.Fits).Skip(Event.Nth - 1).FirstOrDefault() is { } found ? CheckResult.At(found.Number) : CheckResult.Not;

        internal override string Observe(LessonMoment moment) =>
            (IsEver ? moment.Log : moment.Entries).Count(Event.Fits) is > 0 and var count
                ? $"The event occurred {FormatCount(count, "time")}."
                : "The event did not occur.";
    }

    /// <summary>Checks that a node crashed during the step with the given kind of data loss.</summary>
    public sealed record Crashed(NodeId? Node, CrashLoss Loss) : LessonCheck
    {
        /// <inheritdoc/>
        public override string Words => Describe(Node, Loss);

        /// <inheritdoc/>
        public override CheckResult Look(LessonMoment moment) =>
            moment.Entries.FirstOrDefault(entry => entry.What is WorldEvent.NodeCrashed crash && crash.Loss == Loss && (Node is null || crash.Node == Node)) is { } found
                ? CheckResult.At(found.Number)
                : CheckResult.Not;

        internal override string Observe(LessonMoment moment) => RequestDescriber.JoinLast(
            [.. moment.Entries.Select(entry => entry.What).OfType<WorldEvent.NodeCrashed>().Select(crash => $"{Describe(crash.Node, crash.Loss)}.")],
            "No node crashed.");

        private static string Describe(NodeId? node, CrashLoss loss) => (node?.Value ?? "a node") + loss switch
        {
            CrashLoss.Memory => " crashed and lost its memory",
            CrashLoss.Unsynced => " lost power and the data that was not yet on disk",
            _ => " lost its disk",
        };
    }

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

        internal override string Observe(LessonMoment moment) => moment.Snapshot.Nodes.TryGetValue(Node, out var view)
            ? $"{Node} is {view.Condition.ToString().ToLowerInvariant()}."
            : $"{Node} is not a node in the cluster.";
    }

    /// <summary>Checks that exactly these nodes hold a live version of the key. Hints do not count.</summary>
    public sealed record HeldBy(Key Key, ImmutableArray<NodeId> Nodes) : LessonCheck
    {
        /// <inheritdoc/>
        public override string Words => $"{Key} is stored on {string.Join(", ", Nodes)} and on no other node";

        /// <inheritdoc/>
        public override bool IsOfPicture => true;

        /// <inheritdoc/>
        public override CheckResult Look(LessonMoment moment) => CheckResult.Now(FindHolders(moment).SequenceEqual(Nodes.Order()), moment);

        internal override string Observe(LessonMoment moment) => FindHolders(moment).ToList() is [_, ..] holders
            ? $"{Key} is stored on {string.Join(", ", holders)}."
            : $"No node stores {Key}.";

        private IEnumerable<NodeId> FindHolders(LessonMoment moment) => moment.Snapshot.Nodes.Values
            .Where(view => view.Rows.TryGetValue(Key, out var held) && held.HasLiveValue).Select(view => view.Id);

        /// <inheritdoc/>
        public bool Equals(HeldBy? other) => other is not null && Key == other.Key && Nodes.SequenceEqual(other.Nodes);

        /// <inheritdoc/>
        public override int GetHashCode() => Key.GetHashCode();
    }

    /// <summary>Checks the number of live versions of a key, merged across all nodes.</summary>
    public sealed record Siblings(Key Key, int Count) : LessonCheck
    {
        /// <inheritdoc/>
        public override string Words => $"{Key} has {FormatCount(Count, "live version")}";

        /// <inheritdoc/>
        public override bool IsOfPicture => true;

        /// <inheritdoc/>
        public override CheckResult Look(LessonMoment moment) => CheckResult.Now(Merge(moment).LiveCount == Count, moment);

        internal override string Observe(LessonMoment moment) => Merge(moment) is { LiveCount: > 0 } merged
            ? $"{Key} has {FormatCount(merged.LiveCount, "live version")}: {RequestDescriber.ListValues(merged)}."
            : $"{Key} has no value.";

        private SiblingSet Merge(LessonMoment moment) => moment.Snapshot.Nodes.Values
            .Select(view => view.Rows.GetValueOrDefault(Key, SiblingSet.Empty)).Aggregate(SiblingSet.Empty, moment.Options.VersionRules.Merge);
    }

    /// <summary>Checks that some node has a live version with a vector clock such as "[(A,2),(B,1)]".</summary>
    public sealed record Clock(Key Key, string Text) : LessonCheck
    {
        /// <inheritdoc/>
        public override string Words => $"a version of {Key} has the vector clock {Text}";

        /// <inheritdoc/>
        public override bool IsOfPicture => true;

        /// <inheritdoc/>
        public override CheckResult Look(LessonMoment moment) =>
            CheckResult.Now(ListClocks(moment).Contains(Text.Replace(" ", "", StringComparison.Ordinal)), moment);

        internal override string Observe(LessonMoment moment) => ListClocks(moment).Distinct().ToList() switch
        {
            [] => $"{Key} has no value.",
            [var only] => $"The vector clock of {Key} is {only}.",
            var clocks => $"The vector clocks of {Key} are {RequestDescriber.List(clocks)}.",
        };

        private IEnumerable<string> ListClocks(LessonMoment moment) => moment.Snapshot.Nodes.Values
            .SelectMany(view => view.Rows.GetValueOrDefault(Key, SiblingSet.Empty).Siblings)
            .Where(version => !version.IsTombstone).Select(version => version.Clock.ToString());
    }

    /// <summary>Checks that a key's preference list consists of these nodes, in order.</summary>
    public sealed record Replicas(Key Key, ImmutableArray<NodeId> Nodes) : LessonCheck
    {
        /// <inheritdoc/>
        public override string Words => $"the preference list of {Key} is {string.Join(", ", Nodes)}";

        /// <inheritdoc/>
        public override CheckResult Look(LessonMoment moment) =>
            CheckResult.Now(moment.PrimariesOf(Key).SequenceEqual(Nodes), moment);

        internal override string Observe(LessonMoment moment) =>
            $"The preference list of {Key} is {string.Join(", ", moment.PrimariesOf(Key))}.";

        /// <inheritdoc/>
        public bool Equals(Replicas? other) => other is not null && Key == other.Key
            && Nodes.SequenceEqual(other.Nodes);

        /// <inheritdoc/>
        public override int GetHashCode() => Key.GetHashCode();
    }

    /// <summary>Checks that the replicas of a key, or of every key if null, are identical.</summary>
    public sealed record ReplicasAgree(Key? Key) : LessonCheck
    {
        /// <inheritdoc/>
        public override string Words => Key is { } key
            ? $"all replicas of {key} are identical" : "the replicas of every key are identical";

        /// <inheritdoc/>
        public override CheckResult Look(LessonMoment moment) => CheckResult.Now(FindDifferingKey(moment) is null, moment);

        internal override string Observe(LessonMoment moment) => FindDifferingKey(moment) is { } key
            ? $"The replicas of {key} differ: "
                + string.Join("; ", moment.PrimariesOf(key).Select(node => $"{node} has {RequestDescriber.ListValues(GetRow(node, key, moment))}")) + "."
            : "The replicas are identical.";

        private static SiblingSet GetRow(NodeId node, Key key, LessonMoment moment) =>
            moment.Snapshot.Nodes[node].Rows.GetValueOrDefault(key, SiblingSet.Empty);

        private Key? FindDifferingKey(LessonMoment moment) =>
            (Key is { } one ? [one] : moment.Snapshot.Nodes.Values.SelectMany(view => view.Rows.Keys).Distinct())
                .Where(key => moment.PrimariesOf(key).Select(node => GetRow(node, key, moment)).Distinct().Count() != 1)
                .Cast<Key?>().FirstOrDefault();
    }

    /// <summary>Checks that a node holds a hint (Dynamo paper, section 4.6). Null fields match any node.</summary>
    public sealed record HintKept(NodeId? Target, NodeId? Holder) : LessonCheck
    {
        /// <inheritdoc/>
        public override string Words => (Holder?.Value ?? "a node") + " holds a hint" + FormatIfPresent(" for {0}", Target);

        /// <inheritdoc/>
        public override bool IsOfPicture => true;

        /// <inheritdoc/>
        public override CheckResult Look(LessonMoment moment) => CheckResult.Now(
            moment.Snapshot.Nodes.Values.Any(view => (Holder is null || view.Id == Holder)
                && view.KeptHints.Any(kept => Target is null || kept.Target == Target)), moment);

        internal override string Observe(LessonMoment moment) => RequestDescriber.JoinLast(
            [.. moment.Snapshot.Nodes.Values.SelectMany(view => view.KeptHints.Select(kept => $"{view.Id} holds a hint for {kept.Target}.")).Distinct()],
            "No node holds a hint.");
    }

    /// <summary>Checks the verdict of a scenario assertion.</summary>
    /// <param name="Because">Text that the verdict's explanation must contain, if any.</param>
    /// <param name="MaxFaults">The maximum number of faults, crashes and pauses, or null for no limit.</param>
    public sealed record Verdict(string Assertion, VerdictOutcome Outcome, string? Because, int? MaxFaults) : LessonCheck
    {
        /// <summary>Limits the check to one key, which a counterexample must contain (fail) or omit (pass).</summary>
        public Key? Key { get; init; }

        /// <summary>True if the counterexample must involve a request that the student made in this step.</summary>
        public bool IsMine { get; init; }

        /// <inheritdoc/>
        public override string Words => $"the verdict of assertion {Assertion}" + FormatIfPresent(" for key {0}", Key) + $" is '{Outcome.ToString().ToLowerInvariant()}'"
            + (IsMine ? " for a request made in this step" : "") + FormatIfPresent(", with '{0}' in its explanation", Because) + (MaxFaults is { } max
                ? $", after at most {FormatCount(max, "fault")}" : "");

        /// <inheritdoc/>
        public override CheckResult Look(LessonMoment moment)
        {
            if (CountFaults(moment) > (MaxFaults ?? int.MaxValue))
            {
                return CheckResult.Not;
            }

            var verdict = moment.Judge().FirstOrDefault(one => one.Id == Assertion && one.Sentence.Contains(Because ?? "", StringComparison.OrdinalIgnoreCase));
            return verdict is null ? CheckResult.Not
                : Key is not null || IsMine ? CheckCounterexample(verdict, moment)
                : verdict.Outcome != Outcome ? CheckResult.Not
                : CheckResult.At(verdict.Lines.IsEmpty ? moment.Snapshot.EventNumber : verdict.Lines[^1]);
        }

        internal override string Observe(LessonMoment moment) =>
            CountFaults(moment) is var faults && faults > MaxFaults ? $"The step has {FormatCount(faults, "fault")}."
            : moment.Judge().FirstOrDefault(one => one.Id == Assertion)?.Sentence ?? $"The scenario has no assertion with the ID '{Assertion}'.";

        private static int CountFaults(LessonMoment moment) => moment.Entries
            .Count(entry => entry.What is WorldEvent.FaultInjected or WorldEvent.NodeCrashed or WorldEvent.NodePaused or WorldEvent.BitFlipped);

        private CheckResult CheckCounterexample(AssertionVerdict verdict, LessonMoment moment)
        {
            var studentEntries = IsMine ? StudentRequest.FindInCurrentStep(moment).Select(studentRequest => studentRequest.RequestEntryNumber).ToHashSet() : null;
            var row = verdict.Witness.FirstOrDefault(row => (Key is null || row.Key == Key) && studentEntries?.Contains(row.BeginLine) != false);
            return Outcome != VerdictOutcome.Fail ? CheckResult.Now(row is null && verdict.Outcome != VerdictOutcome.Unknown, moment)
                : row is null ? CheckResult.Not
                : CheckResult.At(row.BeginLine);
        }
    }
}
