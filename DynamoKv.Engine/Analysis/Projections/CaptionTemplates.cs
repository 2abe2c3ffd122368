// Format strings for the captions that describe log events.
namespace DynamoKv.Engine.Projections;

internal static class CaptionTemplates
{
    public const string PutReceived = "{1} receives a request to write {2} to {0}.";
    public const string GetReceived = "{1} receives a request to read {0}.";
    public const string DeleteReceived = "{1} receives a request to delete {0}.";
    public const string RequestForwarded = "{0} is not a replica of {1}, so it forwards the request to {2}.";
    public const string CoordinatingWrite = "{0} coordinates the write and sends it to {1} (quorum: {2}).";
    public const string CoordinatingAsOnlyReplica = "{0} coordinates the request and uses only its own copy.";
    public const string CoordinatingRead = "{0} coordinates the read and queries {1} (quorum: {2}).";
    public const string CoordinatingDelete = "{0} coordinates the delete and contacts {1} (quorum: {2}).";
    public const string CoordinatorStoredWrite = "{0} stores the write on its own disk.";
    public const string CoordinatorBufferedWrite = "{0} buffers the write in memory and will flush it to disk later.";
    public const string LocalWriteReachedQuorum =
        "{0} counts its own copy toward the quorum ({1} so far, {2} required). Quorum reached.";
    public const string WriteAcknowledged = "{0} acknowledges the write ({1} so far, {2} required).";
    public const string WriteReachedQuorum =
        "{0} acknowledges the write ({1} so far, {2} required). Quorum reached.";
    public const string WriteAcknowledgedLate = "{0} acknowledges the write {1} after the request ended.";
    public const string WriteAcknowledgedAtCompletion = "{0} acknowledges the write just as the request ends.";
    public const string ReplicaResponded = "{0} responds{3} ({1} so far, {2} required).";
    public const string ReplicaRespondedLate = "{0} responds{2}, but {1} too late to count toward the quorum.";
    public const string ReplicaRespondedAtCompletion = "{0} responds{1} just as the request ends.";
    public const string CountedSiblings = "the {0} siblings {1}";
    public const string NoValueSuffix = " that it has no value";
    public const string ReplicaCannotServe = "{0} cannot serve the request. The coordinator still has {1} of {2} required responses.";
    public const string ReadSucceeded = "The client reads {0} and gets {1}.";
    public const string ReadReturnedSiblings = "The client reads {0} and gets {1} concurrent versions (siblings): {2}.";
    public const string ReadNotFound = "The client reads {0}, but the key is not found.";
    public const string ReadFoundTombstone = "The client reads {0}, but the key has been deleted.";
    public const string WriteSucceeded = "The write to {0} is acknowledged to the client after {1}.";
    public const string DeleteSucceeded = "The deletion of {0} is acknowledged to the client.";
    public const string NothingToDelete = "The key {0} has no value, so there is nothing to delete.";
    public const string AlreadyExists = "The write is rejected because {0} already exists.";
    public const string KeyChangedSinceRead = "The write is rejected because {0} has changed since the client read it.";
    public const string TooManySiblings =
        "The write is rejected because {0} has too many siblings ({1}; the limit is {2}).";
    public const string WriteQuorumFailed =
        "The write to {0} fails to reach a quorum ({1} acknowledged, {2} required). Nothing is written.";
    public const string NoReplicaReachable = "{0} cannot reach any replica of {1} ({2}), so the request fails.";
    public const string QuorumUnreachable =
        "Too few nodes are reachable for a quorum on {0} ({1} reachable, {2} required), so no replica is contacted.";
    public const string ReadQuorumFailed = "The read of {0} fails to reach a quorum ({1} responded, {2} required).";
    public const string PrimaryQuorumFailed =
        "The request for {0} fails because too few primary replicas respond (total responses: {1}).";
    public const string PrimaryQuorumFailedIndeterminate =
        "Too few primary replicas acknowledge the write to {0} (total acknowledgements: {1}). Later reads may still return the value.";
    public const string WriteQuorumFailedIndeterminate =
        "The write to {0} fails to reach a quorum ({1} acknowledged, {2} required). Later reads may still return the value.";
    public const string WriteTimedOut =
        "The write to {0} times out ({1} acknowledged, {2} required). Its outcome is unknown.";
    public const string WriteTimedOutWithoutCounts = "The write to {0} times out. Its outcome is unknown.";
    public const string ReadTimedOutWithoutCounts = "The read of {0} times out.";
    public const string ReadTimedOut = "The read of {0} times out ({1} responded, {2} required).";
    public const string NodeOverloaded =
        "{0} is overloaded and rejects the request (limit on concurrent operations: {1}). The client can retry later.";
    public const string RequestRejected = "The request is rejected. {0}";
    public const string ReadRepairedWithValues = "Read repair updates {0} with {1}, which it had missed.";
    public const string ReadRepaired = "Read repair brings {0}'s copy of {1} up to date.";
    public const string PeerUnreachable = "{0} gets no response from {1} and marks it as unreachable.";
    public const string PeerReachableAgain = "{0} marks {1} as reachable again.";
    public const string RowCorrupted = "{0} detects that its copy of {1} is corrupted and treats it as missing.";
    public const string WriteRejected = "{0} cannot write {1}. {2}";
    public const string MessageLost = "A message from {0} to {1} is lost in transit.";
    public const string DroppedByPartition = "The network partition blocks a message from {0} to {1}.";
    public const string DroppedReceiverDown = "A message from {0} is lost because {1} is down.";
    public const string DroppedManually = "The message from {0} to {1} is dropped manually.";
    public const string DelayedByBandwidth = "The message from {0} to {1} is {2} late, because it must wait for bandwidth.";
    public const string DelayedManually = "The message from {0} to {1} is delayed manually.";
    public const string CrashedWithDiskIntact = "{0} crashes. Its disk is intact.";
    public const string CrashedWithPowerLoss = "{0} loses power. Data not yet synced to disk is lost.";
    public const string CrashedWithDiskLoss = "{0} crashes and loses its disk.";
    public const string NodeStartedFirstTime = "{0} starts for the first time. It has not joined a ring yet.";
    public const string RolledBack = "{0} stops, and an earlier snapshot replaces its disk.";
    public const string RowSetAside = "{0} sets aside its old value of {1}, which the other replicas no longer have.";
    public const string NodeRestarted = "{0} restarts.";
    public const string NodeStarted = "{0} is up as incarnation {1}, with {2} on disk.";
    public const string NodePaused = "{0} is paused and stops processing messages.";
    public const string NodeResumed = "{0} resumes and processes the messages that arrived during the pause.";
    public const string BitFlipped = "A bit flips on {0}'s disk and silently corrupts its copy of {1}.";
    public const string FaultInjected = "Fault injected: {0}.";
    public const string SelectorMatched = "Fault '{0}' targets {2} (selector: {1}).";
    public const string SelectorMatchedNoNodes = "Fault '{0}' matches no nodes (selector: {1}).";
    public const string FaultScheduled = "A fault is scheduled: {0}";
    public const string FaultSkipped = "Fault '{0}' is skipped. {1}";
    public const string FaultHealed = "Fault healed: {0}.";
    public const string NodeDownLabel = "{0} is down";
    public const string NodePausedLabel = "{0} is paused";
    public const string NoKeys = "no keys";
    public const string OneKey = "1 key";
    public const string ManyKeys = "{0} keys";
    public const string EmptyValue = "an empty value";
    public const string OneByte = "1 byte";
    public const string ManyBytes = "{0} bytes";
    public const string DeletedValue = "a tombstone";
    public const string AndConjunction = " and ";
}
