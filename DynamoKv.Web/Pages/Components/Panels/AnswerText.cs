namespace DynamoKv.Web.Components.Panels;

/// <summary>An answer of the cluster in words.</summary>
public static class AnswerText
{
    /// <summary>How much of a text is shown in a table or a list.</summary>
    public const int MostBytes = 400;

    /// <summary>How much of it is shown to whoever has asked for just this value.</summary>
    public const int MostBytesRead = 4_000;

    /// <summary>The answer in one sentence; for errors it says what to do.</summary>
    public static string Sentence(Key key, ClientResponse response) => response switch
    {
        ClientResponse.Read read => Read(key, read.Versions),
        ClientResponse.Written => Counted(RequestText.AnswerWritten, key, response),
        ClientResponse.Deleted => Counted(RequestText.AnswerDelete, key, response),
        ClientResponse.NothingToDelete => TextTemplate.Fill(RequestText.AnswerNothingToDelete, key),
        ClientResponse.AlreadyExists => TextTemplate.Fill(RequestText.AnswerExists, key),
        ClientResponse.Changed => TextTemplate.Fill(RequestText.AnswerChanged, key),
        ClientResponse.TooManySiblings many => TextTemplate.Fill(RequestText.AnswerTooMany, key, many.Count, many.Limit),
        ClientResponse.QuorumMissed missed => Missed(missed),
        ClientResponse.TimedOut late => TextTemplate.Fill(
            late.Kind == OperationKind.Get ? RequestText.AnswerTimedOutRead : RequestText.AnswerTimedOut,
            TextTemplate.Fill("{0:0.##} s", late.Waited.TotalSeconds)),
        ClientResponse.Overloaded busy => TextTemplate.Fill(RequestText.AnswerBusy, busy.Coordinator, busy.Limit),
        ClientResponse.Refused refused => TextTemplate.Fill(
            RequestText.AnswerRefused, LoggedText.ForDisplay(refused.Reason)),
        _ => throw new InvalidOperationException($"No sentence is known for {response.GetType().Name}."),
    };

    /// <summary>Whether the client got what it asked for.</summary>
    public static bool IsGood(ClientResponse response) => response
        is ClientResponse.Read or ClientResponse.Written or ClientResponse.Deleted or ClientResponse.NothingToDelete;

    /// <summary>Who took part.</summary>
    public static string Participants(ClientResponse response)
    {
        if (response is ClientResponse.QuorumMissed missed && missed.IsUnasked())
        {
            return TextTemplate.Fill(RequestText.AnswerOutOfReach, missed.Coordinator, TextTemplate.List(missed.Replicas.Silent));
        }

        // Nobody knew yet that it is down, or cut off.
        if (response is ClientResponse.TimedOut { Replicas.Succeeded.IsDefaultOrEmpty: true } && response.Operation.Entry != response.Coordinator)
        {
            return TextTemplate.Fill(RequestText.AnswerPassedOn, response.Operation.Entry, response.Coordinator);
        }

        var parts = new List<string>
        {
            TextTemplate.Fill(
                response.Replicas.Succeeded.IsDefaultOrEmpty ? RequestText.AnswerNoReplica : RequestText.AnswerCoordinator,
                response.Coordinator, TextTemplate.List(response.Replicas.Succeeded)),
        };
        if (!response.Replicas.Hinted.IsDefaultOrEmpty)
        {
            parts.Add(TextTemplate.Fill(
                RequestText.AnswerStoodIn, TextTemplate.List(response.Replicas.Hinted.Select(standIn => TextTemplate.Fill(RequestText.AnswerFor, standIn.Holder, standIn.Intended)))));
        }

        if (!response.Replicas.Silent.IsDefaultOrEmpty)
        {
            var isAnswered = response is not (ClientResponse.QuorumMissed or ClientResponse.TimedOut);
            parts.Add(TextTemplate.Fill(isAnswered ? RequestText.AnswerNotYet : RequestText.AnswerSilent, TextTemplate.List(response.Replicas.Silent)));
        }

        if (response is ClientResponse.Read { Repaired: { IsDefaultOrEmpty: false } repaired })
        {
            parts.Add(TextTemplate.Fill(RequestText.AnswerRepaired, TextTemplate.List(repaired)));
        }

        return string.Join("; ", parts);
    }

    /// <summary>A version's value in words; of a long text its beginning and its size.</summary>
    public static string Value(Sibling sibling) => ValueUpTo(sibling, MostBytes);

    /// <summary>The same where there is room for more of it.</summary>
    public static string ValueUpTo(Sibling sibling, int mostBytes)
    {
        if (sibling.IsTombstone)
        {
            return RequestText.Tombstone;
        }

        return sibling switch
        {
            { Value.IsEmpty: true } => RequestText.Empty,
            _ when sibling.ContentType.StartsWith("text/", StringComparison.Ordinal) => Text(sibling.Value.Span, mostBytes),
            _ => TextTemplate.Fill(RequestText.Bytes, sibling.Value.Length, sibling.ContentType),
        };
    }

    private static string Text(ReadOnlySpan<byte> text, int most)
    {
        if (text.Length <= most)
        {
            return Encoding.UTF8.GetString(text);
        }

        for (var least = Math.Max(0, most - 3); most > least && (text[most] & 0xC0) == 0x80;)
        {
            most--; // not within a character, which has four bytes at most
        }

        return TextTemplate.Fill(RequestText.ValueCut, Encoding.UTF8.GetString(text[..most]), text.Length);
    }

    private static string Read(Key key, SiblingSet versions) => versions switch
    {
        { IsEmpty: true } => TextTemplate.Fill(RequestText.AnswerNothing, key),
        { HasLiveValue: false } => TextTemplate.Fill(RequestText.AnswerDeleted, key),
        { Siblings.Length: 1 } => TextTemplate.Fill(RequestText.AnswerRead, key, ValueUpTo(versions.Siblings[0], MostBytesRead)),
        _ => TextTemplate.Fill(RequestText.AnswerSiblings, key, versions.Siblings.Length),
    };

    private static string Missed(ClientResponse.QuorumMissed missed)
    {
        if (missed.IsUnasked())
        {
            return TextTemplate.Fill(
                missed.Kind == OperationKind.Get ? RequestText.AnswerTooFewRead : RequestText.AnswerTooFew,
                missed.Replicas.Asked.Length - missed.Replicas.Silent.Length, missed.Replicas.Required, missed.Coordinator);
        }

        var template = missed switch
        {
            { Replicas.LacksOwn: true, MayBeSeen: false } => RequestText.AnswerOwn,
            { Kind: OperationKind.Get } => RequestText.AnswerQuorumRead,
            { MayBeSeen: true } => RequestText.AnswerQuorumMaybe,
            _ => RequestText.AnswerQuorum,
        };
        return TextTemplate.Fill(template, missed.Replicas.Succeeded.Length, missed.Replicas.Required);
    }

    private static string Counted(string template, Key key, ClientResponse response) =>
        TextTemplate.Fill(template, key, response.Replicas.Succeeded.Length, response.Replicas.Asked.Length);
}
