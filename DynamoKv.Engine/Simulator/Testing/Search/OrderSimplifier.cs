namespace DynamoKv.Engine.Testing.Search;

/// <summary>Proposes orders of a program's requests that switch between users less often.</summary>
internal static class OrderSimplifier
{
    public static int CountSwitches(ImmutableArray<string> order) =>
        order.Zip(order.Skip(1)).Count(pair => pair.First != pair.Second);

    /// <summary>Joins two consecutive stretches of one user, at the place of either of them.</summary>
    public static IEnumerable<ImmutableArray<string>> Simplify(ImmutableArray<string> order)
    {
        for (var end = 1; end < order.Length; end++)
        {
            var user = order[end - 1];
            if (order.IndexOf(user, end) is var next && next > end)
            {
                var before = order[..end].Reverse().TakeWhile(one => one == user).Count();
                var after = order.Skip(next).TakeWhile(one => one == user).Count();
                var others = order[end..next];
                var without = order.RemoveRange(end, others.Length);
                yield return without.InsertRange(end + after, others);
                yield return without.InsertRange(end - before, others);
            }
        }
    }
}
