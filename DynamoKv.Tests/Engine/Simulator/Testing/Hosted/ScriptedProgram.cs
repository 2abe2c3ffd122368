using DynamoKv.Engine.Testing;
using DynamoKv.Engine.Testing.Hosted;

namespace DynamoKv.Tests.Testing.Hosted;

/// <summary>Stands in for a program with concurrent users. Only its order is real, and its time is manual.</summary>
internal static class ScriptedProgram
{
    public static readonly WorldCase Plain = new(TestClusterScenario.Parse(null), []);

    private static readonly WorldRunResult OneWrite = SequentialProgram.Run(Plain, one => one.Write("k", "v", null));

    /// <summary>Returns the result, and the milliseconds that the run took.</summary>
    public static async Task<(WorldRunResult Result, int Duration)> RunAsync(
        WorldCase worldCase, params ScriptedUser[] users)
    {
        var time = new ManualTimeProvider();
        var turns = new UserTurns(worldCase, time);
        List<Sender> senders = [.. users.Select(user => new Sender(user)).Where(sender => sender.Keys.MoveNext())];
        var (now, served, steps) = (0, 0, 0);
        for (; senders.Count > 0; now++)
        {
            Assert.InRange(now, 0, 60_000);
            var phase = senders.Min(sender => sender.User.Phase);
            foreach (var sender in senders.Where(one => one.User.Phase == phase && one.Turn is null && one.Wait-- == 0))
            {
                sender.Turn = turns.TakeAsync(sender.User.Name, sender.Keys.Current, CancellationToken.None);
            }

            for (; FindGranted() is { } granted; served++)
            {
                using var turn = await granted.Turn!;
                turn.Extend();
                (granted.Turn, granted.Wait) = (null, granted.User.Pause);
                steps += granted.User.Name == TestCluster.UnnamedUser ? 0 : 1;
                if (!granted.Keys.MoveNext())
                {
                    senders.Remove(granted);
                }
            }

            time.Advance(TimeSpan.FromMilliseconds(1));
        }

        return (turns.AddTo(OneWrite), now);

        // Requests are ordered only once two users have names. An unnamed request gets its turn at once.
        Sender? FindGranted()
        {
            var result = turns.AddTo(OneWrite);
            var name = result.Order.IsEmpty
                ? result.Steps.ElementAtOrDefault(steps)?.User ?? TestCluster.UnnamedUser
                : result.Order.ElementAtOrDefault(served);
            return senders.Find(one => one.Turn is not null && one.User.Name == name);
        }
    }

    private sealed class Sender(ScriptedUser user)
    {
        public ScriptedUser User { get; } = user;

        public IEnumerator<string> Keys { get; } = user.Keys.GetEnumerator();

        public int Wait { get; set; } = user.Start;

        public Task<UserTurns.Turn>? Turn { get; set; }
    }
}
