// Exceptions thrown when data from a peer cannot be decoded.
namespace DynamoKv.Engine.Networking.Wire;

/// <summary>Thrown when a peer sends malformed data, as opposed to data from a newer protocol version.</summary>
internal sealed class WireException(string message, Exception? cause = null) : FormatException(message, cause);

/// <summary>Thrown for a well-formed message with an unknown type or enum value. The message is skipped.</summary>
internal sealed class UnknownWireValueException(string description) : FormatException($"This version of DynamoKv does not recognize the {description}.");
