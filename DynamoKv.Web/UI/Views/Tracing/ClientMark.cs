using DynamoKv.Web.UI.Views.Labels;

namespace DynamoKv.Web.UI.Views.Tracing;

/// <summary>A client in the ring picture, with its latest request for the selected key.</summary>
/// <param name="Context">The causal context that the client holds, such as "context [B:1]" or "no context".</param>
public sealed record ClientMark(string Name, string Context)
{
    /// <summary>The node that the client contacted, or null if the client has sent nothing.</summary>
    public NodeId? Entry { get; init; }

    /// <summary>The operation and the key, such as "put cart".</summary>
    public string Request { get; init; } = "";

    /// <summary>The value of a put, or null for other requests.</summary>
    public RequestValue? Value { get; init; }

    /// <summary>Says which context a write carried. Null for a read.</summary>
    public string? SentContext { get; init; }

    /// <summary>The outcome, such as "OK" or "2 siblings". Empty if a single returned value says it all.</summary>
    public string Response { get; init; } = "";

    public ImmutableArray<RequestValue> ReturnedValues { get; init; } = [];

    public bool HasFailed { get; init; }

    /// <summary>True if the entry node sent a response that never reached the client.</summary>
    public bool IsResponseLost { get; init; }

    /// <summary>Says which acknowledged write a stale read missed. Null for any other request.</summary>
    public string? StaleReadNote { get; init; }

    public bool IsStale => StaleReadNote is not null;

    /// <summary>True for the client that sent the key's latest request.</summary>
    public bool IsLatest { get; init; }

    public bool IsWaiting { get; init; }

    /// <summary>The operation alone, such as "put".</summary>
    public string Verb { get; init; } = "";

    public string OutcomeSymbol => Entry is null || IsWaiting ? "" : HasFailed ? "✕" : IsStale ? "⚠" : "✓";

    public string Outcome => JoinWords(OutcomeSymbol, IsStale ? FlowText.StaleRead : Response.TrimEnd(':'));

    public string OutcomeInk => IsWaiting ? "ink-quiet" : HasFailed || IsStale ? "ink-bad" : "ink-good";

    public string RequestDescription => JoinWords(Request, Value?.Text, SentContext);

    public string ResponseDescription =>
        JoinWords(Response, SiblingListFormatter.Number([.. ReturnedValues.Select(value => value.Text)]));

    public string Description => Entry is { } entry
        ? JoinWords(
            TextTemplate.Format(RingText.ClientLabel, Name, RequestDescription, entry, ResponseDescription, Context),
            StaleReadNote)
        : TextTemplate.Format(RingText.ClientIdleLabel, Name, Context);

    private static string JoinWords(params string?[] words) =>
        string.Join(' ', words.Where(word => !string.IsNullOrEmpty(word)));
}
