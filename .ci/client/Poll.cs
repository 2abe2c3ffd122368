using System.Diagnostics;
using DynamoKv.Client;

namespace ClientCheck;

/// <summary>Waits for conditions, with a deadline that even an overloaded machine meets.</summary>
internal static class Poll
{
    public static readonly TimeSpan Deadline = TimeSpan.FromMinutes(2);

    /// <summary>Calls a function until it reports no problem. A failed request counts as a problem.</summary>
    /// <exception cref="CheckFailedException">A problem remained at the deadline.</exception>
    public static async Task UntilNoProblemAsync(Func<Task<string?>> findProblem, CancellationToken cancellationToken)
    {
        using var timer = new PeriodicTimer(TimeSpan.FromMilliseconds(50));
        for (var watch = Stopwatch.StartNew(); ; await timer.WaitForNextTickAsync(cancellationToken))
        {
            string? problem;
            try
            {
                problem = await findProblem();
            }
            catch (DynamoKvException exception)
            {
                problem = exception.Message;
            }

            if (problem is null)
            {
                return;
            }

            if (watch.Elapsed > Deadline)
            {
                throw new CheckFailedException($"Gave up after {Deadline.TotalSeconds} s. {problem}");
            }
        }
    }
}
