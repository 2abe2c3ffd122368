using DynamoKv.Engine.Challenges;
using DynamoKv.Engine.Hunting;
using DynamoKv.Web.Sessions.Access;
using DynamoKv.Web.Sessions.Hosting;
using DynamoKv.Web.Sessions.Simulation;
using DynamoKv.Web.UI.Experiments.Hunting;

namespace DynamoKv.Web.UI.Course.Challenges;

/// <summary>
/// Judges answers for a browser tab within the server's limits on hunts. It yields regularly, so it also suits
/// WebAssembly. It stops if the browser disconnects or the user signs out.
/// </summary>
internal sealed class PageChallengeJudge(
    HuntGate gate, IVisitorAccessor visitor, BrowserPresence presence, HostingMode hosting, TimeProvider time)
{
    private static readonly TimeSpan ProgressInterval = TimeSpan.FromMilliseconds(250);

    /// <summary>The time for the search and for shrinking. The static site has no limit: it shares no CPU.</summary>
    public static TimeSpan TimeLimit { get; } = 2 * PageHuntRunner.PhaseTimeLimit;

    /// <param name="progress">Called on any thread, a few times per second.</param>
    /// <exception cref="TimeoutException">The time limit was reached. The message is for the user.</exception>
    public async Task<ChallengeVerdict> JudgeAsync(
        Challenge challenge, ChallengeAnswer answer, Action<HuntProgress> progress, CancellationToken cancellation)
    {
        visitor.Current.RequireScopes(AccessScope.Read);
        using var slot = await gate.EnterAsync(cancellation);
        using var deadline = new CancellationTokenSource(
            hosting.HasServer ? TimeLimit : Timeout.InfiniteTimeSpan, time);
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(
            cancellation, visitor.SignOutToken, deadline.Token);
        var (slicer, reportedAt) = (new TimeSlicer(), time.GetTimestamp());
        var judge = new ChallengeJudge { Explains = true, Yield = YieldAsync, Progress = Report };
        progress(new HuntProgress(HuntPhase.Searching, 0, TimeSpan.Zero, null, ""));
        try
        {
            return await Task.Run(() => judge.JudgeAsync(challenge, answer, stop.Token), stop.Token);
        }
        catch (OperationCanceledException) when (deadline.IsCancellationRequested)
        {
            throw new TimeoutException(TextTemplate.Format(ChallengeText.TimedOut, TimeLimit.TotalSeconds));
        }

        async ValueTask YieldAsync(CancellationToken token)
        {
            if (!presence.IsConnected)
            {
                await stop.CancelAsync();
            }

            await slicer.YieldIfDueAsync(token);
        }

        void Report(HuntProgress current)
        {
            if (time.GetElapsedTime(reportedAt) >= ProgressInterval)
            {
                reportedAt = time.GetTimestamp();
                progress(current);
            }
        }
    }
}
