namespace DynamoKv.Web.RealRuns;

/// <summary>A real run could not start or continue. The message tells the user why, and what to do.</summary>
internal sealed class RealRunException(string message, Exception? inner = null) : Exception(message, inner);
