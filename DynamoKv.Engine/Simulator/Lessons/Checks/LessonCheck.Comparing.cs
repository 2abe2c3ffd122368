// Checks on replicas that are compared, and on what nodes know of each other.
using DynamoKv.Engine.Projections;
using DynamoKv.Engine.Projections.Merkle;
using DynamoKv.Engine.Projections.States;

namespace DynamoKv.Engine.Lessons.Checks;

public abstract partial record LessonCheck
{
    /// <summary>What the Merkle trees of two nodes say over the ranges that both replicate (Dynamo 4.7).</summary>
    /// <param name="Left">The one.</param>
    /// <param name="Right">The other.</param>
    /// <param name="Keys">In how many keys they differ; 0: all roots are equal; null: in some.</param>
    public sealed record Trees(NodeId Left, NodeId Right, int? Keys) : LessonCheck
    {
        /// <inheritdoc/>
        public override string Words => $"the Merkle trees of {Left} and {Right} " + (Keys is not { } count ? "differ" : count == 0
            ? "have equal roots" : $"differ in {Counted(count, "key")}");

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

    /// <summary>
    /// Two nodes were compared, and evened out what differed, for fewer bytes than a copy of all that they share.
    /// </summary>
    /// <param name="Left">The one.</param>
    /// <param name="Right">The other.</param>
    /// <param name="AtLeast">In how many keys they differed at least.</param>
    /// <param name="IsDryRun">Whether it was a look only, which changes nothing.</param>
    public sealed record Compared(NodeId Left, NodeId Right, int AtLeast, bool IsDryRun) : LessonCheck
    {
        /// <inheritdoc/>
        public override string Words =>
            $"{Left} and {Right} are compared{(IsDryRun ? " in a dry run" : "")} using fewer bytes than a full copy"
            + (AtLeast > 0 ? $" and differ in at least {Counted(AtLeast, "key")}" : "");

        /// <inheritdoc/>
        public override CheckResult Look(LessonMoment moment) =>
            moment.Entries.FirstOrDefault(IsIt) is { } found ? CheckResult.At(found.Number) : CheckResult.Not;

        private bool IsIt(LogEntry entry) => entry.What is TraceEvent.ExchangeEnded ended && ended.IsDryRun == IsDryRun
            && ((entry.Node == Left && ended.Peer == Right) || (entry.Node == Right && ended.Peer == Left))
            && ended.Counts.Differing >= AtLeast && ended.Counts.Bytes < ended.FullCopyBytes;
    }

    /// <summary>
    /// A node's memory holds a version of a key that its disk does not have yet (Dynamo 6.1): a power failure would
    /// take it.
    /// </summary>
    public sealed record Waiting(Key Key) : LessonCheck
    {
        /// <inheritdoc/>
        public override string Words => $"a version of {Key} is in a node's memory but not yet on its disk";

        /// <inheritdoc/>
        public override CheckResult Look(LessonMoment moment) =>
            CheckResult.Now(moment.Snapshot.Nodes.Values.Any(view => view.Buffered.ContainsKey(Key)), moment);
    }

    /// <summary>
    /// Whether all nodes that are up know the same members, those included that are just coming (Dynamo 4.8).
    /// </summary>
    /// <param name="AreEqual">Whether they do; else at least two of them differ.</param>
    /// <param name="Member">Whom all of them have to know as well; null: anybody.</param>
    public sealed record Views(bool AreEqual, NodeId? Member) : LessonCheck
    {
        /// <inheritdoc/>
        public override string Words => (AreEqual ? "all nodes agree on the membership" : "the nodes disagree on the membership") + (Member is { } one ? $", including {one}" : "");

        /// <inheritdoc/>
        public override CheckResult Look(LessonMoment moment)
        {
            LogEntry[] said = [.. moment.Log.Where(entry => entry.What is TraceEvent.OfMembership)];
            var up = moment.Snapshot.Nodes.Values.Where(view => view.Condition is NodeCondition.Up or NodeCondition.Paused);
            HashSet<NodeId>[] views = [.. up.Select(view => new NodeMemory(view.Id).Apply(said)).Select(memory => memory.Members.Union(memory.Next).ToHashSet())];
            var areEqual = views.All(view => view.SetEquals(views[0]));
            return CheckResult.Now(areEqual == AreEqual && (Member is not { } member || !AreEqual || views.All(view => view.Contains(member))), moment);
        }
    }

    /// <summary>What a node thinks of another one, by its own words.</summary>
    public sealed record Opinion(NodeId Node, NodeId Peer, PeerStatus Status) : LessonCheck
    {
        /// <inheritdoc/>
        public override string Words => $"{Node} reports the status of {Peer} as {Status.ToString().ToLowerInvariant()}";

        /// <inheritdoc/>
        public override CheckResult Look(LessonMoment moment)
        {
            var said = moment.Log.Where(entry => entry.What is TraceEvent.OfMembership or WorldEvent.NodeCrashed);
            return CheckResult.Now(new NodeMemory(Node).Apply(said).OpinionOf(Peer).Status == Status, moment);
        }
    }
}
