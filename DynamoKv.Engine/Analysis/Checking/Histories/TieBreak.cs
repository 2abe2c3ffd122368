namespace DynamoKv.Engine.Checking.Histories;

/// <summary>
/// What a file or a log says about an operation's order beyond its times in microseconds. The default value adds no order. See
/// <see cref="Moment"/> for the meaning of the parts.
/// </summary>
/// <param name="Position">The operation's position among the operations of <paramref name="Client"/>.</param>
internal readonly record struct TieBreak(int StartNanoseconds, int EndNanoseconds, int Client = 0, int Position = 0)
{
    /// <summary>Orders an operation by the numbers of its events, which serve as a finer clock.</summary>
    public static TieBreak FromEvents(long sent, long ended) =>
        new((int)Math.Min(sent, int.MaxValue), ended < sent ? int.MaxValue : (int)Math.Min(ended, int.MaxValue));

    public Moment GetStart(Instant at) => new(at.Microseconds, StartNanoseconds, Client, Position * 2);

    public Moment GetEnd(Instant at) =>
        new(at.Microseconds, EndNanoseconds, Client, Client == 0 ? 0 : (Position * 2) + 1);
}
