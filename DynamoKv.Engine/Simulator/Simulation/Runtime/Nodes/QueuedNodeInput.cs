// Defines the types that track inputs and outputs while a simulated node processes a batch.

namespace DynamoKv.Engine.Simulation.Runtime.Nodes;

/// <summary>A queued input for a node, with the number of the log event that caused the input (0 for none).</summary>
internal readonly record struct QueuedNodeInput(NodeInput Input, long Cause);

/// <summary>Marks where the outputs of one step end in a batch's outbox.</summary>
internal readonly record struct OutboxBoundary(long Cause, int TraceCount, int MessageCount, int TimerCount, int ResponseCount, int CommandResponseCount);
