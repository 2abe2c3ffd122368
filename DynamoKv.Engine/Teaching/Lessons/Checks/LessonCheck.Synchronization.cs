// Lesson checks for replica comparison, write buffers and membership.
using DynamoKv.Engine.Projections;
using DynamoKv.Engine.Projections.Merkle;
using DynamoKv.Engine.Projections.States;

namespace DynamoKv.Engine.Lessons.Checks;

public abstract partial record LessonCheck
{
    /// <summary>
    /// Checks how the Merkle trees of two nodes differ over their shared ranges (Dynamo paper, section 4.7).
    /// </summary>
    /// <param name="Keys">The exact number of differing keys, or null for at least one.</param>
    public sealed record Trees(NodeId Left, NodeId Right, int? Keys) : LessonCheck
    {
        /// <inheritdoc/>
        public override string Words => $"the Merkle trees of {Left} and {Right} " + (Keys is not { } count ? "differ" : count == 0
            ? "have equal roots" : $"differ in {FormatCount(count, "key")}");

        /// <inheritdoc/>
        public override CheckResult Look(LessonMoment moment) => CheckResult.Now(
            Compare(moment) is { Ranges.IsEmpty: false } found && (Keys is { } count ? found.DifferingKeys == count : found.DifferingKeys > 0), moment);

        internal override string Observe(LessonMoment moment) => Compare(moment) switch
        {
            null => "Anti-entropy is off, so the nodes have no Merkle trees.",
            { Ranges.IsEmpty: true } => $"{Left} and {Right} share no range.",
            { DifferingKeys: 0 } => $"The trees of {Left} and {Right} are equal.",
            var found => $"The trees of {Left} and {Right} differ in {FormatCount(found.DifferingKeys, "key")}.",
        };

        private ReplicaComparison? Compare(LessonMoment moment) => moment.Options.AntiEntropy is { } trees
            ? ReplicaComparison.Of(moment.Snapshot, moment.Placement, Left, Right, moment.Options.Quorum.N, trees.Leaves)
            : null;
    }

    /// <summary>Checks that two nodes completed an anti-entropy exchange using fewer bytes than a full copy.</summary>
    /// <param name="AtLeast">The minimum number of differing keys.</param>
    public sealed record Compared(NodeId Left, NodeId Right, int AtLeast, bool IsDryRun) : LessonCheck
    {
        /// <inheritdoc/>
        public override string Words =>
            $"{Left} and {Right} are compared{(IsDryRun ? " in a dry run" : "")} using fewer bytes than a full copy"
            + (AtLeast > 0 ? $" and differ in at least {FormatCount(AtLeast, "key")}" : "");

        /// <inheritdoc/>
        public override CheckResult Look(LessonMoment moment) =>
            moment.Entries.FirstOrDefault(IsMatchingExchange) is { } found ? CheckResult.At(found.Number) : CheckResult.Not;

        internal override string Observe(LessonMoment moment) =>
            moment.Entries.LastOrDefault(IsBetweenNodes)?.What is TraceEvent.ExchangeEnded ended
                ? string.Create(CultureInfo.InvariantCulture,
                    $"The last {(ended.IsDryRun ? "dry run" : "exchange")} found differences in {ended.Counts.Differing:N0} keys, "
                    + $"and sent {ended.Counts.Bytes:N0} bytes. A full copy takes {ended.FullCopyBytes:N0}.")
                : $"{Left} and {Right} finished no exchange.";

        private bool IsBetweenNodes(LogEntry entry) => entry.What is TraceEvent.ExchangeEnded ended
            && ((entry.Node == Left && ended.Peer == Right) || (entry.Node == Right && ended.Peer == Left));

        private bool IsMatchingExchange(LogEntry entry) => entry.What is TraceEvent.ExchangeEnded ended && ended.IsDryRun == IsDryRun && IsBetweenNodes(entry)
            && ended.Counts.Differing >= AtLeast && ended.Counts.Bytes < ended.FullCopyBytes;
    }

    /// <summary>Checks that a version of the key is buffered, not yet on disk (Dynamo paper, section 6.1).</summary>
    public sealed record Waiting(Key Key) : LessonCheck
    {
        /// <inheritdoc/>
        public override string Words => $"a version of {Key} is in a node's memory but not yet on its disk";

        /// <inheritdoc/>
        public override CheckResult Look(LessonMoment moment) =>
            CheckResult.Now(moment.Snapshot.Nodes.Values.Any(view => view.Buffered.ContainsKey(Key)), moment);

        internal override string Observe(LessonMoment moment) =>
            $"{(Look(moment).Holds ? "A" : "No")} node has a version of {Key} that is only in memory.";
    }

    /// <summary>
    /// Checks whether all running nodes agree on the membership, including joining nodes (Dynamo paper, section 4.8).
    /// </summary>
    /// <param name="Member">A node that must be a member, if any.</param>
    public sealed record Views(bool AreEqual, NodeId? Member) : LessonCheck
    {
        /// <inheritdoc/>
        public override string Words => (AreEqual ? "all nodes agree on the membership" : "the nodes disagree on the membership") + (Member is { } one ? $", including {one}" : "");

        /// <inheritdoc/>
        public override CheckResult Look(LessonMoment moment)
        {
            var views = GetViews(moment);
            var areEqual = views.All(view => view.SetEquals(views[0]));
            return CheckResult.Now(areEqual == AreEqual && (Member is not { } member || !AreEqual || views.All(view => view.Contains(member))), moment);
        }

        internal override string Observe(LessonMoment moment) =>
            GetViews(moment).Select(view => string.Join(", ", view.Order())).Distinct().ToList() switch
            {
                [] => "No node is running.",
                [var only] => $"All nodes know the members {only}.",
                var views => $"The nodes have different lists of members: {string.Join("; ", views)}.",
            };

        private static HashSet<NodeId>[] GetViews(LessonMoment moment)
        {
            LogEntry[] membershipEvents = [.. moment.Log.Where(entry => entry.What is TraceEvent.OfMembership)];
            var up = moment.Snapshot.Nodes.Values.Where(view => view.Condition is NodeCondition.Up or NodeCondition.Paused);
            return [.. up.Select(view => new NodeMemory(view.Id).Apply(membershipEvents)).Select(memory => memory.Members.Union(memory.Next).ToHashSet())];
        }
    }

    public sealed record Opinion(NodeId Node, NodeId Peer, PeerStatus Status) : LessonCheck
    {
        /// <inheritdoc/>
        public override string Words => $"{Node} reports the status of {Peer} as {Status.ToString().ToLowerInvariant()}";

        /// <inheritdoc/>
        public override CheckResult Look(LessonMoment moment) => CheckResult.Now(GetStatus(moment) == Status, moment);

        internal override string Observe(LessonMoment moment) => $"{(this with { Status = GetStatus(moment) }).Words}.";

        private PeerStatus GetStatus(LessonMoment moment) => new NodeMemory(Node)
            .Apply(moment.Log.Where(entry => entry.What is TraceEvent.OfMembership or WorldEvent.NodeCrashed)).OpinionOf(Peer).Status;
    }
}
