using System.Text.Json;

namespace DynamoKv.Client.Json;

/// <summary>Thrown instead of losing part of a value. The message names the member and the remedy.</summary>
internal sealed class JsonDataLossException(string message, Exception? cause = null) : JsonException(message, cause);
