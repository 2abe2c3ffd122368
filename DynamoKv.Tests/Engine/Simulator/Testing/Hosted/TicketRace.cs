namespace DynamoKv.Tests.Testing.Hosted;

/// <summary>Two users move a ticket through three queues, while a third one searches them. It has 57 orders.</summary>
internal sealed class TicketRace
{
    private readonly HashSet<string> _queues = ["new"];

    /// <summary>True if the search found no ticket, which happens in four orders.</summary>
    public bool IsLost { get; private set; }

    public ScriptedUser[] Users =>
        [new("triage", Move("new", "doing")), new("agent", Move("doing", "done")), new("customer", Search())];

    private IEnumerable<string> Move(string source, string target)
    {
        yield return source;
        if (_queues.Contains(source))
        {
            yield return target;
            _queues.Add(target);
            yield return source;
            _queues.Remove(source);
        }
    }

    private IEnumerable<string> Search()
    {
        foreach (var queue in "new done doing".Split(' '))
        {
            yield return queue;
            if (_queues.Contains(queue))
            {
                yield break;
            }
        }

        IsLost = true;
    }
}
