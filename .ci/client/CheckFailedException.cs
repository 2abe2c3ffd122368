namespace ClientCheck;

/// <summary>A failed check, which is reported without a stack trace.</summary>
internal sealed class CheckFailedException(string message) : Exception(message);
