// Exceptions that a node's store can throw. Each has a user-facing message.
namespace DynamoKv.Engine.Storage;

/// <summary>The disk is full. The node stops acknowledging writes until space is available.</summary>
internal sealed class StoreFullException(string message, Exception? inner = null) : Exception(message, inner);

/// <summary>A disk operation failed. Uncommitted changes are lost, and the store must be reopened.</summary>
internal sealed class StoreFailedException(string message, Exception? inner = null) : Exception(message, inner);

/// <summary>A store was not opened or erased because that could lose data. Nothing was changed.</summary>
internal sealed class StoreRefusedException(string message, Exception? inner = null) : Exception(message, inner);
