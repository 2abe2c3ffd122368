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
        public override CheckResult Look(LessonMoment moment)
        {
            if (moment.Options.AntiEntropy is not { } trees)
            {
                return CheckResult.Not;
            }

            var found = ReplicaComparison.Of(moment.Snapshot, moment.Placement, Left, Right, moment.Options.Quorum.N, trees.Leaves);
            return CheckResult.Now(!found.Ranges.IsEmpty && (Keys is { } count ? found.DifferingKeys == count : found.DifferingKeys > 0), moment);
        }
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

        private bool IsMatchingExchange(LogEntry entry) => entry.What is TraceEvent.ExchangeEnded ended && ended.IsDryRun == IsDryRun
            && ((entry.Node == Left && ended.Peer == Right) || (entry.Node == Right && ended.Peer == Left))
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
            LogEntry[] membershipEvents = [.. moment.Log.Where(entry => entry.What is TraceEvent.OfMembership)];
            var up = moment.Snapshot.Nodes.Values.Where(view => view.Condition is NodeCondition.Up or NodeCondition.Paused);
            HashSet<NodeId>[] views = [.. up.Select(view => new NodeMemory(view.Id).Apply(membershipEvents)).Select(memory => memory.Members.Union(memory.Next).ToHashSet())];
            var areEqual = views.All(view => view.SetEquals(views[0]));
            return CheckResult.Now(areEqual == AreEqual && (Member is not { } member || !AreEqual || views.All(view => view.Contains(member))), moment);
        }
    }

    public sealed record Opinion(NodeId Node, NodeId Peer, PeerStatus Status) : LessonCheck
    {
        /// <inheritdoc/>
        public override string Words => $"{Node} reports the status of {Peer} as {Status.ToString().ToLowerInvariant()}";

        /// <inheritdoc/>
        public override CheckResult Look(LessonMoment moment)
        {
            var membershipEvents = moment.Log.Where(entry => entry.What is TraceEvent.OfMembership or WorldEvent.NodeCrashed);
            return CheckResult.Now(new NodeMemory(Node).Apply(membershipEvents).OpinionOf(Peer).Status == Status, moment);
        }
    }
}
