namespace DynamoKv.Web.Api;

/// <summary>
/// Lets the web server end an answer so that its client knows it is not whole; aborting the request could lose what was
/// written last. The server logs what is thrown at it, so this reads as a sentence, without a stack trace.
/// </summary>
internal sealed class BrokenOffException(string why) : Exception(why)
{
    public override string ToString() => $"The server deliberately aborted the response. {Message}";
}
